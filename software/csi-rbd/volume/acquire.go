package volume

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
)

// Another node needs more than this to take the lock, fall silent, and be locked out (osd_client_watch_timeout).
const longestPause = 25 * time.Second

// #region acquire

// acquire maps an image and locks it. It maps after the fencing, so the new client knows the blocklist.
func (s *Store) acquire(ctx context.Context, image string) (*ceph.Device, error) {
	if err := s.free(ctx, image); err != nil {
		return nil, err
	}
	begun := s.Now()
	device, err := s.mapImage(ctx, image)
	if err != nil {
		return nil, err
	}
	err = s.Pool.AddLock(ctx, image, ceph.Lock{Node: s.Node, Address: device.Address})
	if pause := s.Now().Sub(begun); err == nil && pause > longestPause {
		err = fmt.Errorf("mapping %s took %s, so its blocklist may be outdated", image, pause)
	}
	if err != nil {
		return nil, errors.Join(err, s.release(ctx, *device))
	}
	return device, nil
}

// #endregion

func (s *Store) mapImage(ctx context.Context, image string) (*ceph.Device, error) {
	if err := s.Pool.Map(ctx, image); err != nil {
		return nil, err
	}
	device, err := s.device(image)
	if err == nil && device == nil {
		err = fmt.Errorf("%s was mapped, but the kernel doesn't list it", image)
	}
	return device, err
}

// holds reports whether the device has the lock, and fails if that can't be known.
func (s *Store) holds(ctx context.Context, device ceph.Device) (bool, error) {
	lock, err := s.Pool.Lock(ctx, device.Image)
	if err != nil || lock == nil || lock.Address != device.Address {
		return false, err
	}
	// A node that fences may have stopped between the blocklist and the lock. The OSDs then reject this read.
	_, err = s.Pool.Run(ctx, command.Quick,
		"dd", "if="+device.Path, "of=/dev/null", "bs=4096", "count=1", "iflag=direct")
	if _, rejected := command.Failed(err, 1); rejected {
		return false, nil
	}
	return err == nil, err
}

// release unmaps a device, and then gives up its lock.
func (s *Store) release(ctx context.Context, device ceph.Device) error {
	if err := s.Pool.Unmap(ctx, device); err != nil {
		return err
	}
	lock, err := s.Pool.Lock(ctx, device.Image)
	if err == nil && lock != nil && lock.Address == device.Address {
		err = s.Pool.RemoveLock(ctx, device.Image, *lock)
	}
	if err != nil {
		log.Printf("%s keeps its lock until a node needs it: %v", device.Image, err)
	}
	return nil
}
