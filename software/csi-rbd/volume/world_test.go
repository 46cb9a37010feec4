package volume

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
)

// world stands in for Ceph and the nodes' kernels, so that a test can stop between any two commands.
// The suite volumes tries the real ones.
type world struct {
	t       *testing.T
	images  map[string]*image
	blocked map[string]bool
	nodes   []*machine
	now     time.Time
	clients int
	// before runs ahead of each command, and its error is the command's.
	before func(argv []string) error
}

type image struct {
	size      int64
	formatted bool
	ancestors int
	hidden    int
	snapshots []string
	notes     map[string]string
	lock      string
	watchers  []string
}

type machine struct {
	*Store
	world  *world
	mounts []Mount
}

var ctx = context.Background()

func newWorld(t *testing.T, nodes int) *world {
	log.SetOutput(io.Discard)
	w := &world{t: t, images: map[string]*image{}, blocked: map[string]bool{}, now: time.Unix(1e9, 0)}
	for n := range nodes {
		m := &machine{world: w}
		m.Store = &Store{Node: fmt.Sprint("n", n+1), Sysfs: t.TempDir(), Runtime: t.TempDir()}
		m.restart()
		w.nodes = append(w.nodes, m)
	}
	return w
}

// restart loses what the driver's process knows, and keeps the kernel's state.
func (m *machine) restart() {
	m.Store = &Store{
		Pool: ceph.Pool{Name: "block", User: "block", Run: m.execute},
		Node: m.Node, Sysfs: m.Sysfs, Runtime: m.Runtime,
		Mounts: func() ([]Mount, error) { return m.mounts, nil },
		Now:    func() time.Time { return m.world.now },
	}
}

func (m *machine) devices() []ceph.Device {
	devices, _ := m.Pool.Devices(m.Sysfs)
	return devices
}

// fallSilent lets Ceph's wait for this machine run out. Its kernel would still write.
func (m *machine) fallSilent() {
	m.world.now = m.world.now.Add(30 * time.Second)
	for _, device := range m.devices() {
		m.world.unwatch(device)
	}
}

func (w *world) unwatch(device ceph.Device) {
	if image := w.images[device.Image]; image != nil {
		image.watchers = slices.DeleteFunc(image.watchers, func(one string) bool { return one == device.Address })
	}
}

// writers returns the nodes that have an image mounted, and whose writes the OSDs would accept.
func (w *world) writers(name string) (nodes []string) {
	for _, m := range w.nodes {
		for _, device := range m.devices() {
			if path, _ := m.pathOf(device.Path); path != "" && device.Image == name && !w.blocked[device.Address] {
				nodes = append(nodes, m.Node)
			}
		}
	}
	return nodes
}

func (w *world) names() []string { return slices.Sorted(maps.Keys(w.images)) }

func failure(status int, message string) error {
	return &command.Error{Status: status, Message: message}
}

func (m *machine) execute(_ context.Context, _ time.Duration, argv ...string) ([]byte, error) {
	w := m.world
	if w.before != nil {
		if err := w.before(argv); err != nil {
			return nil, err
		}
	}
	answer, err := m.answer(argv)
	for name := range w.images {
		if writers := w.writers(name); len(writers) > 1 {
			w.t.Fatalf("%s has the writers %s after %s", name, writers, argv)
		}
	}
	text, _ := json.Marshal(answer)
	return text, err
}

func (m *machine) answer(argv []string) (any, error) {
	w, last := m.world, argv[len(argv)-1]
	var device ceph.Device
	for _, one := range m.devices() {
		if slices.Contains(argv, one.Path) || slices.Contains(argv, "if="+one.Path) {
			device = one
		}
	}
	switch argv[0] {
	case "ceph":
		w.blocked[argv[6]] = true
	case "dd":
		if w.blocked[device.Address] {
			return nil, failure(1, "Input/output error")
		}
	case "mkfs.ext4":
		if !strings.HasPrefix(device.Image, "draft.") {
			w.t.Fatalf("%s was formatted", device.Image)
		}
		w.images[device.Image].formatted = true
	case "e2fsck":
		if path, _ := m.pathOf(device.Path); path != "" {
			return nil, failure(8, "is mounted")
		}
		if !w.images[device.Image].formatted {
			return nil, failure(8, "Bad magic number in super-block")
		}
	case "mount":
		if device.Path == "" {
			device.Path, _ = m.mountedAt(argv[len(argv)-2])
		}
		m.mounts = append(m.mounts, Mount{last, device.Path})
	case "umount":
		m.mounts = slices.DeleteFunc(m.mounts, func(mount Mount) bool { return mount.Path == last })
	case "rbd":
		if argv[4] != "unmap" {
			return m.rbd(argv[3:])
		}
		w.unwatch(device)
		return nil, os.RemoveAll(filepath.Join(m.Sysfs, "bus/rbd/devices", strings.TrimPrefix(last, "/dev/rbd")))
	}
	return nil, nil
}

func (m *machine) rbd(args []string) (any, error) {
	w := m.world
	if args[0] == "ls" {
		var entries []ceph.Entry
		for _, name := range w.names() {
			for _, snapshot := range append([]string{""}, w.images[name].snapshots...) {
				entries = append(entries, ceph.Entry{Image: name, Snapshot: snapshot})
			}
		}
		return entries, nil
	}
	at := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "block/") })
	verb, rest := strings.Join(args[:at], " "), append(args[at+1:], "")
	name, snapshot, _ := strings.Cut(strings.TrimPrefix(args[at], "block/"), "@")
	other := strings.TrimPrefix(rest[0], "block/")
	megabytes, _ := strconv.ParseInt(strings.Trim(rest[0], "-size=M"), 10, 64)
	if verb == "create" {
		w.images[name] = &image{size: megabytes * ceph.MiB, notes: map[string]string{}}
	}
	it := w.images[name]
	if it == nil {
		return nil, failure(2, "rbd: error opening image")
	}
	switch verb {
	case "info":
		return ceph.Info{Size: it.size, Snapshots: it.hidden + len(it.snapshots)}, nil
	case "image-meta list":
		return it.notes, nil
	case "image-meta set":
		it.notes[rest[0]] = rest[1]
	case "resize":
		it.size = megabytes * ceph.MiB
	case "rename":
		if w.images[other] != nil {
			return nil, failure(17, "File exists")
		}
		w.images[other] = it
		delete(w.images, name)
	case "snap create":
		it.snapshots = append(it.snapshots, snapshot)
	case "snap rm":
		it.snapshots = slices.DeleteFunc(it.snapshots, func(one string) bool { return one == snapshot })
	case "clone":
		it.hidden++
		w.images[other] = &image{
			size: it.size, formatted: it.formatted, ancestors: it.ancestors + 1, notes: maps.Clone(it.notes),
		}
	case "flatten":
		it.ancestors = 0
	case "rm":
		if len(it.watchers)+len(it.snapshots) > 0 {
			return nil, failure(16, "image still has watchers or snapshots")
		}
		delete(w.images, name)
	case "device map":
		return nil, m.mapped(name)
	default:
		return it.locking(verb, rest[0])
	}
	return nil, nil
}

func (it *image) locking(verb, id string) (any, error) {
	list := []map[string]string{}
	switch verb {
	case "status":
		for _, address := range it.watchers {
			list = append(list, map[string]string{"address": address})
		}
		return map[string]any{"watchers": list}, nil
	case "lock ls":
		if it.lock != "" {
			list = append(list, map[string]string{"id": it.lock, "locker": "client.1"})
		}
	case "lock add":
		if it.lock != "" {
			return nil, failure(16, "lock is already held by someone else")
		}
		it.lock = id
	case "lock rm":
		if it.lock != id {
			return nil, failure(2, "rbd: releasing lock failed")
		}
		it.lock = ""
	}
	return list, nil
}

func (m *machine) mapped(name string) error {
	m.world.clients++
	address := fmt.Sprint("10.0.0.1:0/", m.world.clients)
	m.world.images[name].watchers = append(m.world.images[name].watchers, address)
	folder := filepath.Join(m.Sysfs, "bus/rbd/devices", fmt.Sprint(m.world.clients))
	must(m.world.t, os.MkdirAll(folder, 0o700))
	for file, text := range map[string]string{"pool": "block", "name": name, "client_addr": address} {
		must(m.world.t, os.WriteFile(filepath.Join(folder, file), []byte(text+"\n"), 0o600))
	}
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func errorOf[T any](_ T, err error) error { return err }

// killedAt runs work, and ends it before its command number n. It reports whether work got that far.
func (m *machine) killedAt(n int, work func()) (killed bool) {
	m.world.before = func([]string) error {
		if n--; n < 0 {
			killed = true
			panic("killed")
		}
		return nil
	}
	defer func() {
		m.world.before = nil
		if killed {
			_ = recover()
			m.restart()
		}
	}()
	work()
	return false
}
