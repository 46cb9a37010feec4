package volume

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"kfs.local/software/csi-rbd/command"
)

// Target is the place where one pod gets a volume.
type Target struct {
	Path     string
	ReadOnly bool
	// Alone forbids a second pod, as ReadWriteOncePod does.
	Alone bool
}

// Publish gives a volume to a pod. It stages again, because the kubelet can't know that a device was locked out.
func (s *Store) Publish(ctx context.Context, use Use, target Target) error {
	device, err := s.Stage(ctx, use)
	if err != nil {
		return err
	}
	if mounted, err := s.mountedAt(target.Path); err != nil || mounted == device.Path {
		return err
	}
	if target.Alone {
		if err := s.reserve(use.Image, target.Path); err != nil {
			return err
		}
	}
	source, options := use.Staging, "--options=bind,_netdev"
	if target.ReadOnly {
		options += ",ro"
	}
	if use.Raw {
		source, err = device.Path, os.WriteFile(target.Path, nil, 0o600)
	} else {
		err = os.MkdirAll(target.Path, 0o750)
	}
	if err != nil {
		return err
	}
	return s.run(ctx, command.Quick, "mount", options, source, target.Path)
}

// reserve notes the path of a volume's only pod, in a link that outlives the driver's process.
func (s *Store) reserve(image, path string) error {
	link := filepath.Join(s.Runtime, image)
	if former, err := os.Readlink(link); err == nil {
		if mounted, err := s.mountedAt(former); err != nil {
			return err
		} else if mounted != "" {
			return fmt.Errorf("%s is %w by another pod on %s, at %s", image, ErrInUse, s.Node, former)
		}
	}
	return errors.Join(remove(link), os.Symlink(path, link))
}

// Unpublish takes a volume from a pod.
func (s *Store) Unpublish(ctx context.Context, image, path string) error {
	if err := s.unmount(ctx, path); err != nil {
		return err
	}
	link := filepath.Join(s.Runtime, image)
	if reserved, _ := os.Readlink(link); reserved == path {
		return errors.Join(remove(link), remove(path))
	}
	return remove(path)
}

// remove never deletes a directory with files in it.
func remove(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
