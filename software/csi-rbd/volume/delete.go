package volume

import (
	"context"
	"errors"
	"fmt"

	"kfs.local/software/csi-rbd/ceph"
)

// Trash renames a volume to trash.TIME.NAME, unless a node still has it. The service kfs-trash removes it later.
func (s *Store) Trash(ctx context.Context, image string) error {
	err := s.free(ctx, image)
	if errors.Is(err, ceph.ErrNoImage) {
		return nil
	}
	if err != nil {
		return err
	}
	return s.Pool.Rename(ctx, image, fmt.Sprintf("trash.%d.%s", s.Now().Unix(), image))
}

// Delete removes a snapshot, unless a node still has it. rbd itself ignores the lock.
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
