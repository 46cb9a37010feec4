package ceph

import (
	"context"
	"fmt"
	"strings"

	"kfs.local/software/csi-rbd/command"
)

// Lock is the advisory lock of an image. It names a node, and the address of the kernel's client there.
type Lock struct {
	Node    string
	Address string
	locker  string
}

func (l Lock) id() string { return l.Node + " " + l.Address }

// Lock returns the lock of an image, or nil if it has none.
func (p Pool) Lock(ctx context.Context, image string) (*Lock, error) {
	var locks []struct{ ID, Locker string }
	if err := p.read(ctx, &locks, "lock", "ls", p.spec(image)); err != nil || len(locks) == 0 {
		return nil, err
	}
	words := strings.Split(locks[0].ID, " ")
	if len(locks) != 1 || len(words) != 2 || !strings.Contains(words[1], ":0/") {
		return nil, fmt.Errorf("%s has the lock %q, which this driver didn't set; see rbd lock ls",
			p.spec(image), locks[0].ID)
	}
	return &Lock{words[0], words[1], locks[0].Locker}, nil
}

// AddLock fails if the image has a lock already.
func (p Pool) AddLock(ctx context.Context, image string, lock Lock) error {
	return p.change(ctx, command.Quick, "lock", "add", p.spec(image), lock.id())
}

// RemoveLock removes exactly the lock that Lock has returned, and fails if another has replaced it.
func (p Pool) RemoveLock(ctx context.Context, image string, lock Lock) error {
	// By itself, rbd would blocklist the rbd command that has added the lock, which ended long ago.
	return p.change(ctx, command.Quick, "lock", "rm", p.spec(image), lock.id(), lock.locker,
		"--rbd_blocklist_on_break_lock=false")
}

// Watches reports whether an OSD has recently heard from the client with this address.
func (p Pool) Watches(ctx context.Context, image, address string) (bool, error) {
	var status struct{ Watchers *[]struct{ Address string } }
	if err := p.read(ctx, &status, "status", p.spec(image)); err != nil {
		return false, err
	}
	if status.Watchers == nil {
		return false, fmt.Errorf("rbd status %s has no list of watchers", p.spec(image))
	}
	for _, watcher := range *status.Watchers {
		if watcher.Address == address {
			return true, nil
		}
	}
	return false, nil
}

// Blocklist makes the OSDs reject a client for a year. A second call wouldn't extend that time.
func (p Pool) Blocklist(ctx context.Context, address string) error {
	_, err := p.Run(ctx, command.Quick,
		"ceph", "--id", p.User, "osd", "blocklist", "add", address, "31536000")
	return err
}
