package ceph

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"kfs.local/software/csi-rbd/command"
)

// Device is an image that this machine's kernel has mapped.
type Device struct {
	Path    string
	Image   string
	Address string
	folder  string
}

// Devices reads this pool's devices from sysfs, which answers without Ceph.
func (p Pool) Devices(sysfs string) ([]Device, error) {
	folders, err := filepath.Glob(filepath.Join(sysfs, "bus/rbd/devices/*"))
	if err != nil {
		return nil, err
	}
	var devices []Device
	for _, folder := range folders {
		values, err := attributes(folder, "pool", "name", "client_addr")
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENODEV) {
			continue // Another call has unmapped it meanwhile.
		}
		if err != nil {
			return nil, err
		}
		if values[0] == p.Name {
			devices = append(devices, Device{"/dev/rbd" + filepath.Base(folder), values[1], values[2], folder})
		}
	}
	return devices, nil
}

func attributes(folder string, names ...string) (values []string, err error) {
	for _, name := range names {
		value, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			return nil, err
		}
		values = append(values, strings.TrimSpace(string(value)))
	}
	return values, nil
}

// Refresh makes the kernel read the size of the image again.
func (d Device) Refresh() error {
	return os.WriteFile(filepath.Join(d.folder, "refresh"), []byte("1"), 0o200)
}

// Map gives the image a client of its own (noshare), so that an entry of the blocklist stops no other volume.
func (p Pool) Map(ctx context.Context, image string) error {
	return p.change(ctx, command.Quick, "device", "map", p.spec(image),
		"--options=ms_mode=secure,noshare,osdkeepalive=2")
}

// Unmap fails while a file system or a process uses the device.
func (p Pool) Unmap(ctx context.Context, device Device) error {
	return p.change(ctx, command.Quick, "device", "unmap", device.Path)
}
