package volume

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var use = Use{Image: "volume.a", Staging: "/nowhere/staging"}

func withVolume(t *testing.T) (w *world, n1, n2 *machine) {
	w = newWorld(t, 3)
	must(t, errorOf(w.nodes[0].Create(ctx, Order{Name: use.Image})))
	return w, w.nodes[0], w.nodes[1]
}

func staged(t *testing.T) (w *world, n1, n2 *machine) {
	w, n1, n2 = withVolume(t)
	must(t, errorOf(n1.Stage(ctx, use)))
	return
}

func (w *world) wantWriters(nodes ...string) {
	w.t.Helper()
	if writers := w.writers(use.Image); !slices.Equal(writers, nodes) {
		w.t.Fatalf("the writers are %s, and should be %s", writers, nodes)
	}
}

func TestAHolderThatAnswersKeepsItsVolume(t *testing.T) {
	w, _, n2 := staged(t)
	for _, err := range []error{
		errorOf(n2.Stage(ctx, use)), n2.TakeFrom(ctx, use.Image, "n1"), n2.Trash(ctx, use.Image),
	} {
		if !errors.Is(err, ErrInUse) || !strings.Contains(err.Error(), "on n1") {
			t.Errorf("got %v", err)
		}
	}
	w.wantWriters("n1")
}

func TestAVolumeLeavesASilentNodeAndComesBack(t *testing.T) {
	w, n1, n2 := staged(t)
	n1.fallSilent()
	must(t, errorOf(n2.Stage(ctx, use)))
	w.wantWriters("n2")
	must(t, n1.Unstage(ctx, use.Image, use.Staging))
	if !strings.HasPrefix(w.images[use.Image].lock, "n2 ") {
		t.Fatal("the former holder has removed the lock of the new one")
	}
	must(t, n2.Unstage(ctx, use.Image, use.Staging))
	must(t, errorOf(n1.Stage(ctx, use)))
	w.wantWriters("n1")
}

func TestTakingFromOneNodeLeavesAnotherAlone(t *testing.T) {
	w, n1, n2 := staged(t)
	n1.fallSilent()
	must(t, n2.TakeFrom(ctx, use.Image, "n3"))
	w.wantWriters("n1")
	must(t, n2.TakeFrom(ctx, use.Image, "n1"))
	w.wantWriters()
}

func TestANewPodNeverGetsADeviceThatIsLockedOut(t *testing.T) {
	for commands := range 5 {
		w, n1, n2 := staged(t)
		n1.fallSilent()
		n2.killedAt(commands, func() { must(t, n2.TakeFrom(ctx, use.Image, "n1")) })
		must(t, n1.Publish(ctx, use, Target{Path: filepath.Join(t.TempDir(), "pod")}))
		w.wantWriters("n1")
	}
}

func TestAKilledDriverContinuesStagingAndUnstaging(t *testing.T) {
	for commands, killed := 0, true; killed; commands++ {
		w, n1, n2 := staged(t)
		n1.fallSilent()
		killed = n2.killedAt(commands, func() { must(t, errorOf(n2.Stage(ctx, use))) })
		must(t, errorOf(n2.Stage(ctx, use)))
		w.wantWriters("n2")
		n2.killedAt(commands, func() { must(t, n2.Unstage(ctx, use.Image, use.Staging)) })
		must(t, n2.Unstage(ctx, use.Image, use.Staging))
		if len(n2.devices())+len(n2.mounts) > 0 {
			t.Fatalf("killed at %d, n2 keeps %v", commands, n2.devices())
		}
		must(t, errorOf(w.nodes[2].Stage(ctx, use)))
	}
}

// The world itself fails the test at a second writer.
func TestNoOrderOfCommandsGivesTwoWriters(t *testing.T) {
	for seed := range uint64(150) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w, _, _ := withVolume(t)
			random, busy := rand.New(rand.NewPCG(seed, 0)), map[*machine]bool{}
			act := func() {
				m := w.nodes[random.IntN(3)]
				if random.IntN(5) == 0 {
					m.fallSilent()
				} else if !busy[m] {
					busy[m] = true
					defer delete(busy, m)
					switch random.IntN(4) {
					case 0:
						_ = m.Unstage(ctx, use.Image, use.Staging)
					case 1:
						_ = m.TakeFrom(ctx, use.Image, w.nodes[random.IntN(3)].Node)
					default:
						_, _ = m.Stage(ctx, use)
					}
				}
			}
			w.before = func([]string) error {
				for random.IntN(3) == 0 {
					act()
				}
				if random.IntN(15) == 0 {
					return errors.New("Ceph doesn't answer")
				}
				return nil
			}
			for range 20 {
				act()
			}
		})
	}
}

func TestAClientThatMayHaveMissedAFenceIsNotUsed(t *testing.T) {
	w, n1, n2 := withVolume(t)
	w.before = func(argv []string) error {
		if slices.Contains(argv, "add") {
			w.before = nil
			must(t, errorOf(n2.Stage(ctx, use)))
			n2.fallSilent()
			must(t, w.nodes[2].TakeFrom(ctx, use.Image, "n2"))
		}
		return nil
	}
	if _, err := n1.Stage(ctx, use); err == nil || len(n1.devices()) > 0 {
		t.Fatalf("got %v, with the devices %v", err, n1.devices())
	}
}

func TestADamagedVolumeIsRefusedAndSetFree(t *testing.T) {
	w, n1, _ := withVolume(t)
	w.images[use.Image].formatted = false
	if _, err := n1.Stage(ctx, use); err == nil || !strings.Contains(err.Error(), "wasn't formatted") {
		t.Fatalf("got %v", err)
	}
	if w.images[use.Image].lock != "" || len(n1.devices()) > 0 {
		t.Fatal("the volume is still taken")
	}
}

func TestALockOfAnotherProgramStays(t *testing.T) {
	w, n1, _ := withVolume(t)
	w.images[use.Image].lock = "auto 18446462598732840961"
	if _, err := n1.Stage(ctx, use); err == nil || len(w.blocked)+len(n1.devices()) > 0 {
		t.Fatalf("got %v", err)
	}
}

func TestAVolumeForOnePodRefusesASecond(t *testing.T) {
	_, n1, _ := staged(t)
	first, second := filepath.Join(t.TempDir(), "mount"), filepath.Join(t.TempDir(), "mount")
	must(t, n1.Publish(ctx, use, Target{Path: first, Alone: true}))
	n1.restart()
	must(t, n1.Publish(ctx, use, Target{Path: first, Alone: true}))
	if err := n1.Publish(ctx, use, Target{Path: second, Alone: true}); !errors.Is(err, ErrInUse) {
		t.Fatalf("got %v", err)
	}
	must(t, n1.Unpublish(ctx, use.Image, first))
	must(t, n1.Publish(ctx, use, Target{Path: second, Alone: true}))
}

func TestOnlyAShutdownTakesAVolumeFromItsPods(t *testing.T) {
	w, n1, _ := staged(t)
	must(t, n1.Publish(ctx, use, Target{Path: filepath.Join(t.TempDir(), "mount")}))
	if err := n1.Unstage(ctx, use.Image, use.Staging); !errors.Is(err, ErrInUse) {
		t.Fatalf("got %v", err)
	}
	must(t, errorOf(n1.Stage(ctx, use)))
	must(t, n1.UnstageAll(ctx))
	if w.images[use.Image].lock != "" || len(n1.devices())+len(n1.mounts) > 0 {
		t.Fatal("the volume is still taken")
	}
}
