package volume

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"kfs.local/software/csi-rbd/ceph"
)

func TestAKilledDriverLeavesNothingHalfMade(t *testing.T) {
	for _, order := range []Order{{Name: "volume.b"}, {Name: "volume.b", Source: use.Image, Size: Range{Least: 2 << 30}}} {
		for commands, killed := 0, true; killed; commands++ {
			w, n1, _ := withVolume(t)
			killed = n1.killedAt(commands, func() { must(t, errorOf(n1.Create(ctx, order))) })
			must(t, errorOf(n1.Create(ctx, order)))
			must(t, n1.Sweep(ctx))
			made := w.images[order.Name]
			if !slices.Equal(w.names(), []string{use.Image, order.Name}) || !made.formatted ||
				made.size < order.Size.Least || len(n1.devices())+len(w.images[use.Image].snapshots) > 0 {
				t.Fatalf("killed at %d: %s, %+v, %v", commands, w.names(), made, n1.devices())
			}
		}
	}
}

func TestSweepingSparesDraftsInWork(t *testing.T) {
	w := newWorld(t, 2)
	w.before = func(argv []string) error {
		if argv[0] == "mkfs.ext4" {
			must(t, errors.Join(w.nodes[0].Sweep(ctx), w.nodes[1].Sweep(ctx)))
		}
		return nil
	}
	must(t, errorOf(w.nodes[0].Create(ctx, Order{Name: "volume.a"})))
	w.nodes[0].killedAt(2, func() { _, _ = w.nodes[0].Create(ctx, Order{Name: "volume.b"}) })
	w.now = w.now.Add(oldestDraft + time.Second)
	must(t, w.nodes[1].Sweep(ctx))
	if !slices.Equal(w.names(), []string{"volume.a"}) {
		t.Fatal(w.names())
	}
}

func TestAnErrorOfCephIsNotAMissingImage(t *testing.T) {
	w, n1, _ := withVolume(t)
	w.before = func([]string) error { return failure(2, "rbd: couldn't connect to the cluster!") }
	if err := n1.Delete(ctx, use.Image); err == nil || errors.Is(err, ceph.ErrNoImage) {
		t.Fatalf("got %v", err)
	}
	w.before = nil
	must(t, errors.Join(n1.Delete(ctx, use.Image), n1.Delete(ctx, use.Image)))
	if len(w.images) > 0 {
		t.Fatal(w.names())
	}
}

func TestADeletedVolumeWaitsInTheTrash(t *testing.T) {
	for commands, killed := 0, true; killed; commands++ {
		w, n1, _ := withVolume(t)
		volume := w.images[use.Image]
		w.before = func([]string) error { return failure(2, "rbd: couldn't connect to the cluster!") }
		if n1.Trash(ctx, use.Image) == nil {
			t.Fatal("a volume counts as deleted although Ceph is down")
		}
		killed = n1.killedAt(commands, func() { must(t, n1.Trash(ctx, use.Image)) })
		must(t, errors.Join(n1.Trash(ctx, use.Image), n1.Sweep(ctx)))
		if len(w.images) != 1 || w.images["trash.1000000000."+use.Image] != volume {
			t.Fatalf("killed at %d: %s", commands, w.names())
		}
	}
}

func TestCopiesStayWithinTheKernelsLimits(t *testing.T) {
	w, n1, _ := withVolume(t)
	source := use.Image
	for generation := range 20 {
		name := fmt.Sprint("volume.", generation)
		must(t, errorOf(n1.Create(ctx, Order{Name: name, Source: source})))
		if source = name; w.images[name].ancestors > 4 {
			t.Fatalf("%s has %d ancestors", name, w.images[name].ancestors)
		}
	}
	w.images[source].hidden = 250
	if _, err := n1.Create(ctx, Order{Name: "snapshot.a", Source: source}); !errors.Is(err, ErrTooMany) {
		t.Fatalf("got %v", err)
	}
}

func TestANameKeepsItsMeaning(t *testing.T) {
	_, n1, _ := withVolume(t)
	for _, order := range []Order{
		{Name: use.Image, Size: Range{Least: 2 << 30}}, {Name: use.Image, Source: "snapshot.a"},
	} {
		if _, err := n1.Create(ctx, order); !errors.Is(err, ErrDifferent) {
			t.Errorf("%+v: got %v", order, err)
		}
	}
}

func TestSizes(t *testing.T) {
	for _, c := range []struct {
		wanted      Range
		floor, size int64
	}{
		{Range{}, 0, 1 << 30},
		{Range{Least: 1}, 0, 16 << 20},
		{Range{Least: 1e8}, 0, 96 << 20},
		{Range{Most: 1e8}, 0, 16 << 20},
		{Range{Least: 32 << 20}, 64 << 20, 64 << 20},
		{Range{Least: 1e8, Most: 1e8}, 0, 0},
		{Range{Most: 32 << 20}, 64 << 20, 0},
		{Range{Least: 1<<63 - 1}, 0, 0},
	} {
		if size, err := c.wanted.choose(c.floor); size != c.size || errors.Is(err, ErrSize) != (c.size == 0) {
			t.Errorf("%+v: got %d, %v", c, size, err)
		}
	}
}
