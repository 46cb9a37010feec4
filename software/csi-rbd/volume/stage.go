package volume

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strings"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
)

// Use says how a node uses a volume.
type Use struct {
	Image string
	// Staging is the directory at which the file system is mounted once for the whole node.
	Staging string
	// Raw is a device without a file system.
	Raw     bool
	Options []string
}

// #region stage

// Stage makes the volume available on this node. It can continue after an interruption at any point.
func (s *Store) Stage(ctx context.Context, use Use) (*ceph.Device, error) {
	device, err := s.lockedDevice(ctx, use)
	if err != nil || use.Raw {
		return device, err
	}
	if mounted, err := s.mountedAt(use.Staging); err != nil || mounted == device.Path {
		return device, err
	}
	if err := s.mountFileSystem(ctx, *device, use); err != nil {
		// The kubelet never unstages a volume that has failed here, and the lock would stay.
		return nil, errors.Join(err, s.Unstage(ctx, use.Image, use.Staging))
	}
	return device, nil
}

// mountFileSystem never formats. A device that looks empty may be one that can't be read.
func (s *Store) mountFileSystem(ctx context.Context, device ceph.Device, use Use) error {
	path, err := s.pathOf(device.Path)
	if err != nil {
		return err
	}
	if path == "" {
		err = s.run(ctx, command.Slow, "e2fsck", "-p", device.Path)
	}
	if _, repaired := command.Failed(err, 1); err != nil && !repaired {
		return fmt.Errorf("%s needs a repair by hand, and wasn't formatted: %w", use.Image, err)
	}
	options := append([]string{"noatime,discard,errors=remount-ro,_netdev"}, use.Options...)
	err = s.run(ctx, command.Slow,
		"mount", "--types=ext4", "--options="+strings.Join(options, ","), device.Path, use.Staging)
	if err != nil {
		return err
	}
	if err := s.fill(ctx, device); err != nil {
		log.Printf("%s keeps its former size: %v", use.Image, err)
	}
	return nil
}

// #endregion

// lockedDevice keeps a device that has the lock, and replaces one that has lost it or never had it.
func (s *Store) lockedDevice(ctx context.Context, use Use) (*ceph.Device, error) {
	device, err := s.device(use.Image)
	if err != nil {
		return nil, err
	}
	if device != nil {
		if held, err := s.holds(ctx, *device); err != nil || held {
			return device, err
		}
		if err := s.Unstage(ctx, use.Image, use.Staging); err != nil {
			return nil, fmt.Errorf("%s was locked out, so its former pods must end first: %w", s.Node, err)
		}
	}
	return s.acquire(ctx, use.Image)
}

// Unstage unmounts, unmaps, and unlocks, in this order.
func (s *Store) Unstage(ctx context.Context, image, staging string) error {
	if err := s.unmount(ctx, staging); err != nil {
		return err
	}
	device, err := s.device(image)
	if err != nil || device == nil {
		return err
	}
	// The kernel would unmap a raw device below its mount, which then leads to the next image with that number.
	if path, err := s.pathOf(device.Path); err != nil {
		return err
	} else if path != "" {
		return fmt.Errorf("%s is %w on %s, at %s", image, ErrInUse, s.Node, path)
	}
	return s.release(ctx, *device)
}

// UnstageAll is for a shutdown, after the pods have ended and while Ceph still runs.
func (s *Store) UnstageAll(ctx context.Context) error {
	devices, err := s.Pool.Devices(s.Sysfs)
	for _, device := range devices {
		err = errors.Join(err, s.drop(ctx, device))
	}
	return err
}

func (s *Store) drop(ctx context.Context, device ceph.Device) error {
	for {
		path, err := s.pathOf(device.Path)
		if err != nil {
			return err
		}
		if path == "" {
			return s.release(ctx, device)
		}
		if err := s.unmount(ctx, path); err != nil {
			return err
		}
	}
}
