// csi-rbd gives pods block devices from Ceph. It runs as root on every node.
package main

import (
	"context"
	"flag"
	"log"
	"os"
	"path/filepath"
	"time"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
	"kfs.local/software/csi-rbd/driver"
	"kfs.local/software/csi-rbd/volume"
)

func main() {
	log.SetFlags(0)
	store := &volume.Store{
		Pool: ceph.Pool{Run: command.Run}, Sysfs: "/sys", Mounts: volume.KernelMounts, Now: time.Now,
	}
	flag.StringVar(&store.Node, "node", "", "the name of this node (required)")
	flag.StringVar(&store.Pool.Name, "pool", "block", "the pool of the volumes")
	flag.StringVar(&store.Pool.User, "id", "block", "the Ceph user, without client.")
	runtime := flag.String("runtime", "/run/csi-rbd", "the directory of the socket for the sidecars")
	plugins := flag.String("plugins", "/var/lib/kubelet/plugins_registry", "where the kubelet looks for drivers")
	unstage := flag.Bool("unstage-all", false, "unmount, unmap, and unlock all volumes of this node, and end")
	flag.Parse()
	if store.Node == "" || flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	if *unstage {
		must(store.UnstageAll(context.Background()))
		return
	}
	store.Runtime = filepath.Join(*runtime, "alone")
	must(os.MkdirAll(store.Runtime, 0o700))
	must(os.MkdirAll(*plugins, 0o750))
	go sweep(store)
	must(driver.Serve(store, filepath.Join(*plugins, driver.Name+".sock"), filepath.Join(*runtime, "csi.sock")))
}

// sweep runs at the start, and then once an hour. After a boot, it waits for Ceph.
func sweep(store *volume.Store) {
	for {
		pause := time.Hour
		if err := store.Sweep(context.Background()); err != nil {
			log.Printf("looking for abandoned drafts: %v", err)
			pause = time.Minute
		}
		time.Sleep(pause)
	}
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
