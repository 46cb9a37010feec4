package volume

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log"
	"strconv"
	"strings"
	"time"

	"kfs.local/software/csi-rbd/command"
)

// No node works on a draft for longer than its two slow commands.
const oldestDraft = 3 * command.Slow

// beginDraft returns a name that nobody else uses: draft.TIME.RANDOM.NODE.
func (s *Store) beginDraft() string {
	name := fmt.Sprintf("draft.%d.%s.%s", s.Now().Unix(), rand.Text()[:10], s.Node)
	s.drafts.Store(name, true)
	return name
}

// abandoned reports whether a name is that of a draft which nobody will finish.
func (s *Store) abandoned(name string) bool {
	parts := strings.SplitN(name, ".", 4)
	if len(parts) != 4 || parts[0] != "draft" {
		return false
	}
	if parts[3] == s.Node {
		_, inWork := s.drafts.Load(name)
		return !inWork
	}
	seconds, err := strconv.ParseInt(parts[1], 10, 64)
	return err == nil && s.Now().Sub(time.Unix(seconds, 0)) > oldestDraft
}

func (s *Store) discard(ctx context.Context, draft string) error {
	device, err := s.device(draft)
	if err == nil && device != nil {
		err = s.Pool.Unmap(ctx, *device)
	}
	if err != nil {
		return err
	}
	return s.remove(ctx, draft)
}

// Sweep removes the drafts, and their snapshots, that an interrupted driver has left.
func (s *Store) Sweep(ctx context.Context) error {
	entries, err := s.Pool.List(ctx)
	for _, entry := range entries {
		switch {
		case s.abandoned(entry.Snapshot):
			log.Printf("removing %s@%s", entry.Image, entry.Snapshot)
			err = errors.Join(err, s.Pool.RemoveSnapshot(ctx, entry.Image, entry.Snapshot))
		case entry.Snapshot == "" && s.abandoned(entry.Image):
			log.Printf("removing %s", entry.Image)
			err = errors.Join(err, s.discard(ctx, entry.Image))
		}
	}
	return err
}
