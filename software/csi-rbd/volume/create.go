package volume

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
)

// Origin says where an image came from. It's kept in the image's metadata.
type Origin struct {
	Source string `json:"source,omitempty"`
	// Ancestors counts the images that it shares blocks with.
	Ancestors int       `json:"ancestors,omitempty"`
	Created   time.Time `json:"created"`
}

const originKey = "kfs.origin"

// Image is a finished volume or snapshot.
type Image struct {
	Origin
	ceph.Info
}

// Order describes a new volume or snapshot.
type Order struct {
	Name string
	Size Range
	Raw  bool
	// Source is the image to copy, if any.
	Source string
}

// Find returns ceph.ErrNoImage if the image doesn't exist.
func (s *Store) Find(ctx context.Context, name string) (image Image, err error) {
	if image.Info, err = s.Pool.Info(ctx, name); err != nil {
		return image, err
	}
	notes, err := s.Pool.Notes(ctx, name)
	if err == nil && notes[originKey] != "" {
		err = json.Unmarshal([]byte(notes[originKey]), &image.Origin)
	}
	return image, err
}

// #region create

// Create builds an image as a draft, and names it when it's complete. So no pod has ever used what it formats.
func (s *Store) Create(ctx context.Context, order Order) (Image, error) {
	image, err := s.Find(ctx, order.Name)
	if err == nil && (image.Source != order.Source || !order.Size.has(image.Size)) {
		err = fmt.Errorf("%s %w", order.Name, ErrDifferent)
	}
	if !errors.Is(err, ceph.ErrNoImage) {
		return image, err
	}
	draft := s.beginDraft()
	defer s.drafts.Delete(draft)
	if order.Source == "" {
		image, err = s.blank(ctx, draft, order)
	} else {
		image, err = s.copy(ctx, draft, order)
	}
	if err == nil {
		err = s.finish(ctx, draft, order.Name, image.Origin)
	}
	if err != nil {
		return image, errors.Join(err, s.discard(ctx, draft))
	}
	return image, nil
}

// #endregion

func (s *Store) finish(ctx context.Context, draft, name string, origin Origin) error {
	text, err := json.Marshal(origin)
	if err != nil {
		return err
	}
	if err := s.Pool.Note(ctx, draft, originKey, string(text)); err != nil {
		return err
	}
	return s.Pool.Rename(ctx, draft, name)
}

func (s *Store) blank(ctx context.Context, draft string, order Order) (image Image, err error) {
	image.Created = s.Now()
	if image.Size, err = order.Size.choose(0); err != nil {
		return image, err
	}
	if err := s.Pool.Create(ctx, draft, image.Size); err != nil || order.Raw {
		return image, err
	}
	device, err := s.mapImage(ctx, draft)
	if err != nil {
		return image, err
	}
	// The type default suits a small volume that grows. Any user may write, because a pod can run as any.
	err = s.run(ctx, command.Slow, "mkfs.ext4", "-q", "-T", "default", "-m", "0",
		"-E", "nodiscard,assume_storage_prezeroed=1,root_perms=0777", device.Path)
	if err != nil {
		return image, err
	}
	return image, s.Pool.Unmap(ctx, *device)
}
