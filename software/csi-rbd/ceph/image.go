package ceph

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"kfs.local/software/csi-rbd/command"
)

// MiB is the unit of all sizes of images.
const MiB = 1 << 20

// With exclusive-lock, the kernel would hand its lock to anyone who asks, or else block snapshots and growth.
const features = "--image-feature=layering,deep-flatten"

// Entry is an image of the pool, or one of its snapshots.
type Entry struct {
	Image    string `json:"image"`
	Snapshot string `json:"snapshot"`
}

// List returns all images and their visible snapshots.
func (p Pool) List(ctx context.Context) (entries []Entry, err error) {
	err = p.read(ctx, &entries, "ls", "--long", p.Name)
	return entries, err
}

// Info describes an image. Snapshots includes those that only their clones keep.
type Info struct {
	Size      int64 `json:"size"`
	Snapshots int   `json:"snapshot_count"`
}

// Info returns ErrNoImage if the image doesn't exist.
func (p Pool) Info(ctx context.Context, image string) (info Info, err error) {
	err = p.read(ctx, &info, "info", p.spec(image))
	return info, err
}

// Notes returns the metadata of an image.
func (p Pool) Notes(ctx context.Context, image string) (notes map[string]string, err error) {
	output, err := p.call(ctx, command.Quick, "image-meta", "list", p.spec(image), "--format=json")
	// Without any metadata, rbd prints nothing.
	if err == nil && len(bytes.TrimSpace(output)) > 0 {
		err = json.Unmarshal(output, &notes)
	}
	return notes, err
}

// Note sets one value of the metadata.
func (p Pool) Note(ctx context.Context, image, key, value string) error {
	return p.change(ctx, command.Quick, "image-meta", "set", p.spec(image), key, value)
}

// Create makes an image that reads as zeros.
func (p Pool) Create(ctx context.Context, image string, size int64) error {
	return p.change(ctx, command.Quick, "create", p.spec(image), megabytes(size), features)
}

// Grow enlarges an image. rbd refuses a smaller size.
func (p Pool) Grow(ctx context.Context, image string, size int64) error {
	return p.change(ctx, command.Quick, "resize", p.spec(image), megabytes(size), "--no-progress")
}

// Rename fails if the new name is taken.
func (p Pool) Rename(ctx context.Context, image, name string) error {
	return p.change(ctx, command.Quick, "rename", p.spec(image), p.spec(name))
}

// Snapshot keeps the present state of an image under a name.
func (p Pool) Snapshot(ctx context.Context, image, name string) error {
	return p.change(ctx, command.Quick, "snap", "create", p.spec(image)+"@"+name, "--no-progress")
}

// RemoveSnapshot hides a snapshot that has clones. It then goes with the last of them.
func (p Pool) RemoveSnapshot(ctx context.Context, image, name string) error {
	return p.change(ctx, command.Quick, "snap", "rm", p.spec(image)+"@"+name, "--no-progress")
}

// Clone makes an image that shares its unchanged blocks with a snapshot.
func (p Pool) Clone(ctx context.Context, image, snapshot, clone string) error {
	return p.change(ctx, command.Quick, "clone", p.spec(image)+"@"+snapshot, p.spec(clone),
		features, "--rbd_default_clone_format=2")
}

// Flatten copies the shared blocks into a clone, which then has no parent.
func (p Pool) Flatten(ctx context.Context, image string) error {
	return p.change(ctx, command.Slow, "flatten", p.spec(image), "--no-progress")
}

// Remove deletes an image. One with clones waits in the trash, and goes with the last of them.
func (p Pool) Remove(ctx context.Context, image string) error {
	return p.change(ctx, command.Slow, "rm", p.spec(image), "--no-progress",
		"--rbd_move_parent_to_trash_on_remove=true")
}

func megabytes(size int64) string { return fmt.Sprintf("--size=%dM", size/MiB) }
