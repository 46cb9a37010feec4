package volume

import (
	"context"
	"errors"

	"kfs.local/software/csi-rbd/ceph"
)

// Delete removes a volume or a snapshot, unless a node still has it. rbd itself ignores the lock.
func (s *Store) Delete(ctx context.Context, image string) error {
	// An image whose removal was interrupted has no name anymore, but rbd rm still finds it.
	if err := s.free(ctx, image); err != nil && !errors.Is(err, ceph.ErrNoImage) {
		return err
	}
	return s.remove(ctx, image)
}

func (s *Store) remove(ctx context.Context, image string) error {
	if err := s.Pool.Remove(ctx, image); !errors.Is(err, ceph.ErrNoImage) {
		return err
	}
	return nil
}
