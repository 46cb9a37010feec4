// Package ceph has one function for each use of the programs rbd and ceph.
package ceph

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"syscall"
	"time"

	"kfs.local/software/csi-rbd/command"
)

// ErrNoImage means that Ceph has answered, and that the pool has no such image.
var ErrNoImage = errors.New("no such image")

// Pool is a pool of images, as one Ceph user sees it.
type Pool struct {
	Name string
	User string
	Run  command.Runner
}

func (p Pool) spec(image string) string { return p.Name + "/" + image }

func (p Pool) call(ctx context.Context, limit time.Duration, args ...string) ([]byte, error) {
	output, err := p.Run(ctx, limit, append([]string{"rbd", "--id", p.User}, args...)...)
	// rbd also ends with ENOENT if its keyring or the pool is missing, which says nothing about the image.
	if failure, ok := command.Failed(err, int(syscall.ENOENT)); ok {
		for _, message := range []string{"error opening image", "delete error"} {
			if strings.Contains(failure.Message, message) {
				return nil, fmt.Errorf("%w: %w", ErrNoImage, err)
			}
		}
	}
	return output, err
}

func (p Pool) change(ctx context.Context, limit time.Duration, args ...string) error {
	_, err := p.call(ctx, limit, args...)
	return err
}

func (p Pool) read(ctx context.Context, into any, args ...string) error {
	output, err := p.call(ctx, command.Quick, append(args, "--format=json")...)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(output, into); err != nil {
		return fmt.Errorf("the output of rbd %s: %w", strings.Join(args, " "), err)
	}
	return nil
}
