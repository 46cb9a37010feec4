package volume

import (
	"context"
	"fmt"
	"log"

	"kfs.local/software/csi-rbd/ceph"
)

// #region fence

// fence takes the lock from a client that has fallen silent. Any error leaves the lock in place.
func (s *Store) fence(ctx context.Context, image string, lock ceph.Lock) error {
	alive, err := s.Pool.Watches(ctx, image, lock.Address)
	if err != nil {
		return fmt.Errorf("%s has %s, and its state is unknown: %w", lock.Node, image, err)
	}
	if alive {
		return fmt.Errorf("%s is %w on %s, which still answers Ceph", image, ErrInUse, lock.Node)
	}
	if err := s.Pool.Blocklist(ctx, lock.Address); err != nil {
		return fmt.Errorf("%s has %s, and can't be locked out: %w", lock.Node, image, err)
	}
	log.Printf("%s: locked out %s (%s)", image, lock.Node, lock.Address)
	return s.Pool.RemoveLock(ctx, image, lock)
}

// #endregion

// free succeeds if the image has no lock, or if its holder could be locked out.
func (s *Store) free(ctx context.Context, image string) error {
	lock, err := s.Pool.Lock(ctx, image)
	if err != nil || lock == nil {
		return err
	}
	return s.fence(ctx, image, *lock)
}

// TakeFrom succeeds if the node can't write to the image anymore, without taking a new lock first.
func (s *Store) TakeFrom(ctx context.Context, image, node string) error {
	lock, err := s.Pool.Lock(ctx, image)
	if err != nil || lock == nil || lock.Node != node {
		return err
	}
	return s.fence(ctx, image, *lock)
}
