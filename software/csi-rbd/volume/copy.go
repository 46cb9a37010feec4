package volume

import (
	"context"
	"errors"
	"fmt"
)

// The kernel can't map an image with more than 16 ancestors or 510 snapshots, and gets slower long before.
const (
	mostAncestors = 4
	mostSnapshots = 250
)

// #region copy

// copy makes a clone of the source's present state. It serves for snapshots, too.
func (s *Store) copy(ctx context.Context, draft string, order Order) (image Image, err error) {
	source, err := s.Find(ctx, order.Source)
	if err != nil {
		return image, err
	}
	if source.Snapshots >= mostSnapshots {
		return image, fmt.Errorf("%w: %s has %d snapshots and clones; delete some",
			ErrTooMany, order.Source, source.Snapshots)
	}
	if image.Size, err = order.Size.choose(source.Size); err != nil {
		return image, err
	}
	image.Origin = Origin{order.Source, source.Ancestors + 1, s.Now()}
	if err := s.Pool.Snapshot(ctx, order.Source, draft); err != nil {
		return image, err
	}
	err = s.Pool.Clone(ctx, order.Source, draft, draft)
	err = errors.Join(err, s.Pool.RemoveSnapshot(ctx, order.Source, draft))
	if err == nil && image.Ancestors > mostAncestors {
		image.Ancestors, err = 0, s.Pool.Flatten(ctx, draft)
	}
	if err == nil && image.Size > source.Size {
		err = s.Pool.Grow(ctx, draft, image.Size)
	}
	return image, err
}

// #endregion
