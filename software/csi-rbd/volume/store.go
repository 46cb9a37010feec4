// Package volume has the rules that keep data safe: one writer, and no volume before it's complete.
package volume

import (
	"context"
	"errors"
	"sync"
	"time"

	"kfs.local/software/csi-rbd/ceph"
)

// The kinds of refusal. Each error of this package that isn't a failure wraps one.
var (
	ErrInUse     = errors.New("in use")
	ErrDifferent = errors.New("exists with other properties")
	ErrSize      = errors.New("impossible size")
	ErrTooMany   = errors.New("too many snapshots")
	ErrNotHere   = errors.New("not mounted here")
)

// Store is the pool as one node uses it. The caller runs at most one call for each volume at a time.
type Store struct {
	Pool ceph.Pool
	Node string
	// Sysfs is /sys, and Runtime is a directory that a reboot empties.
	Sysfs   string
	Runtime string
	Mounts  func() ([]Mount, error)
	Now     func() time.Time
	drafts  sync.Map
}

// device returns the image's device on this node, or nil.
func (s *Store) device(image string) (*ceph.Device, error) {
	devices, err := s.Pool.Devices(s.Sysfs)
	for _, device := range devices {
		if device.Image == image {
			return &device, nil
		}
	}
	return nil, err
}

func (s *Store) run(ctx context.Context, limit time.Duration, argv ...string) error {
	_, err := s.Pool.Run(ctx, limit, argv...)
	return err
}
