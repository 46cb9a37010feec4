// Package command runs the machine's own programs, and keeps their messages for the pod's events.
package command

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"
)

// The deadlines of a command whose time doesn't grow with the volume, and of one whose time does.
const (
	Quick = 90 * time.Second
	Slow  = 24 * time.Hour
)

// Runner runs a program and returns its standard output. A program that has failed gives an *Error.
type Runner func(ctx context.Context, limit time.Duration, argv ...string) ([]byte, error)

// Error is a program that has ended with a status other than 0.
type Error struct {
	Argv    []string
	Status  int
	Message string
}

func (e *Error) Error() string {
	return fmt.Sprintf("%s: status %d: %s", strings.Join(e.Argv, " "), e.Status, e.Message)
}

// Failed reports whether err is a program that has ended with this status.
func Failed(err error, status int) (*Error, bool) {
	var failure *Error
	return failure, errors.As(err, &failure) && failure.Status == status
}

type noteKey struct{}

// Noting returns a context whose commands store their text in note before they start.
func Noting(ctx context.Context, note *atomic.Value) context.Context {
	return context.WithValue(ctx, noteKey{}, note)
}

// Run is the Runner of a real machine.
func Run(ctx context.Context, limit time.Duration, argv ...string) ([]byte, error) {
	text := strings.Join(argv, " ")
	if note, ok := ctx.Value(noteKey{}).(*atomic.Value); ok {
		note.Store(text)
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	var output, messages bytes.Buffer
	process := exec.CommandContext(ctx, argv[0], argv[1:]...)
	process.Stdout, process.Stderr = &output, &messages
	process.WaitDelay = time.Second
	err := process.Run()
	var exit *exec.ExitError
	switch {
	case err == nil:
		return output.Bytes(), nil
	case ctx.Err() != nil:
		return nil, fmt.Errorf("%s didn't end within %s; look at ceph status", text, limit)
	case errors.As(err, &exit):
		words := strings.Fields(messages.String() + " " + output.String())
		return nil, &Error{argv, exit.ExitCode(), strings.Join(words, " ")}
	}
	return nil, err
}
