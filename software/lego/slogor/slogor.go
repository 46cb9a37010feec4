// Package slogor stands in for a module that the module proxy doesn't serve. lego needs it only to color its log, so
// this build prints the standard library's plain text instead.
package slogor

import (
	"io"
	"log/slog"
)

// OptionFn changes one option of the handler.
type OptionFn func(*slog.HandlerOptions)

// SetLevel sets the lowest level that is printed.
func SetLevel(level slog.Leveler) OptionFn {
	return func(options *slog.HandlerOptions) { options.Level = level }
}

// SetTimeFormat has no effect.
func SetTimeFormat(string) OptionFn { return func(*slog.HandlerOptions) {} }

// DisableColor has no effect.
func DisableColor() OptionFn { return func(*slog.HandlerOptions) {} }

// NewHandler returns the standard library's text handler.
func NewHandler(writer io.Writer, changes ...OptionFn) slog.Handler {
	var options slog.HandlerOptions
	for _, change := range changes {
		change(&options)
	}
	return slog.NewTextHandler(writer, &options)
}
