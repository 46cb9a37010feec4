package volume

import (
	"context"
	"fmt"
	"io"
	"os"

	"golang.org/x/sys/unix"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
)

const (
	smallest = 16 * ceph.MiB // ext4 needs this much for a journal.
	usual    = 1024 * ceph.MiB
	largest  = 1 << 50
)

// Range is the size that a caller accepts, in bytes. 0 leaves a side open.
type Range struct{ Least, Most int64 }

func (r Range) has(size int64) bool { return size >= r.Least && (r.Most == 0 || size <= r.Most) }

// choose returns the smallest possible size of the range that isn't below floor.
func (r Range) choose(floor int64) (int64, error) {
	if r.Least < 0 || r.Least > largest {
		return 0, fmt.Errorf("%w: %d bytes, and the limit is 1 PiB", ErrSize, r.Least)
	}
	size := max(r.Least, floor, smallest)
	if r.Least == 0 && floor == 0 && r.has(usual) {
		size = usual
	}
	size = (size + ceph.MiB - 1) / ceph.MiB * ceph.MiB
	if !r.has(size) {
		return 0, fmt.Errorf("%w: the volume needs %d bytes, but may have only %d", ErrSize, size, r.Most)
	}
	return size, nil
}

// Grow enlarges an image, and returns its size.
func (s *Store) Grow(ctx context.Context, image string, wanted Range) (int64, error) {
	info, err := s.Pool.Info(ctx, image)
	if err != nil {
		return 0, err
	}
	size, err := wanted.choose(info.Size)
	if err != nil || size == info.Size {
		return size, err
	}
	return size, s.Pool.Grow(ctx, image, size)
}

// Expand lets the pod at a path use the whole image.
func (s *Store) Expand(ctx context.Context, image, path string) error {
	device, err := s.deviceAt(image, path)
	if err != nil {
		return err
	}
	if err := device.Refresh(); err != nil {
		return err
	}
	if file, err := os.Stat(path); err != nil || !file.IsDir() {
		return err
	}
	return s.fill(ctx, *device)
}

// fill grows a mounted file system to the size of its device. A copy may be larger than its source.
func (s *Store) fill(ctx context.Context, device ceph.Device) error {
	return s.run(ctx, command.Slow, "resize2fs", device.Path)
}

// Usage counts bytes or inodes.
type Usage struct{ Total, Used, Available int64 }

// Usage returns the figures of the volume at a path. A raw device has only a total of bytes.
func (s *Store) Usage(image, path string) (bytes Usage, inodes *Usage, err error) {
	if _, err = s.deviceAt(image, path); err != nil {
		return
	}
	file, err := os.Open(path)
	if err != nil {
		return
	}
	defer file.Close()
	if kind, err := file.Stat(); err != nil || !kind.IsDir() {
		bytes.Total, err = file.Seek(0, io.SeekEnd)
		return bytes, nil, err
	}
	var count unix.Statfs_t
	err = unix.Fstatfs(int(file.Fd()), &count)
	blocks := func(n uint64) int64 { return int64(n) * count.Bsize }
	bytes = Usage{blocks(count.Blocks), blocks(count.Blocks - count.Bfree), blocks(count.Bavail)}
	inodes = &Usage{int64(count.Files), int64(count.Files - count.Ffree), int64(count.Ffree)}
	return
}

func (s *Store) deviceAt(image, path string) (*ceph.Device, error) {
	device, err := s.device(image)
	if err != nil {
		return nil, err
	}
	mounted, err := s.mountedAt(path)
	if err == nil && (device == nil || mounted != device.Path) {
		err = fmt.Errorf("%s is %w: %s", image, ErrNotHere, path)
	}
	return device, err
}
