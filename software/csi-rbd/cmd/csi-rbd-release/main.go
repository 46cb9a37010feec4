// csi-rbd-release lets pods with block devices leave a silent node. It runs in a pod, and asks its node's driver.
package main

import (
	"context"
	"flag"
	"log"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	api "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"kfs.local/software/csi-rbd/driver"
	"kfs.local/software/csi-rbd/release"
)

func main() {
	socket := flag.String("csi-address", "/run/csi/csi.sock", "the driver's socket")
	flag.Parse()
	config, err := rest.InClusterConfig()
	if err != nil {
		log.Fatal(err)
	}
	config.Timeout = 10 * time.Second
	connection, err := grpc.NewClient("unix:"+*socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	controller := csi.NewControllerClient(connection)
	releaser := release.Releaser{
		API:    api.NewForConfigOrDie(config),
		Driver: driver.Name,
		TakeFrom: func(ctx context.Context, volume, node string) error {
			ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
			defer cancel()
			_, err := controller.ControllerUnpublishVolume(ctx,
				&csi.ControllerUnpublishVolumeRequest{VolumeId: volume, NodeId: node})
			return err
		},
	}
	for {
		if err := releaser.Round(context.Background()); err != nil {
			log.Print(err)
		}
		time.Sleep(5 * time.Second)
	}
}
