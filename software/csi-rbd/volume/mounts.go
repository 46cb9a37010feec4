package volume

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/moby/sys/mountinfo"

	"kfs.local/software/csi-rbd/command"
)

// Mount is a path at which a device's file system, or the device itself, is mounted.
type Mount struct{ Path, Device string }

// KernelMounts reads the kernel's table. Unlike a look at a path, that works for a failed device, too.
func KernelMounts() (mounts []Mount, err error) {
	table, err := mountinfo.GetMounts(nil)
	for _, line := range table {
		device := line.Source
		if line.FSType == "devtmpfs" {
			device = filepath.Join("/dev", line.Root)
		}
		mounts = append(mounts, Mount{line.Mountpoint, device})
	}
	return mounts, err
}

// mountedAt returns the device that is mounted at a path, or "".
func (s *Store) mountedAt(path string) (string, error) {
	if parent, err := filepath.EvalSymlinks(filepath.Dir(path)); err == nil {
		path = filepath.Join(parent, filepath.Base(path))
	}
	mounts, err := s.Mounts()
	for _, mount := range slices.Backward(mounts) {
		if mount.Path == path {
			return mount.Device, nil
		}
	}
	return "", err
}

// pathOf returns the newest path at which a device is mounted, or "".
func (s *Store) pathOf(device string) (string, error) {
	mounts, err := s.Mounts()
	for _, mount := range slices.Backward(mounts) {
		if mount.Device == device {
			return mount.Path, nil
		}
	}
	return "", err
}

func (s *Store) unmount(ctx context.Context, path string) error {
	device, err := s.mountedAt(path)
	if err != nil || device == "" {
		return err
	}
	err = s.run(ctx, command.Slow, "umount", path)
	// At a shutdown, systemd unmounts the same paths.
	if left, unknown := s.mountedAt(path); unknown == nil && left == "" {
		return nil
	}
	return err
}
