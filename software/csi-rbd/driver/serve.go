package driver

import (
	"errors"
	"io/fs"
	"net"
	"os"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"

	"kfs.local/software/csi-rbd/volume"
)

// Serve answers until a socket fails. Pods get only the second socket, through which nothing can be mounted.
func Serve(store *volume.Store, nodeSocket, controllerSocket string) error {
	oneAtATime := grpc.UnaryInterceptor(new(calls).intercept)
	forKubelet, forPods := grpc.NewServer(oneAtATime), grpc.NewServer(oneAtATime)
	registration.RegisterRegistrationServer(forKubelet, identity{})
	csi.RegisterIdentityServer(forKubelet, identity{})
	csi.RegisterNodeServer(forKubelet, node{store: store})
	csi.RegisterIdentityServer(forPods, identity{})
	csi.RegisterControllerServer(forPods, controller{store: store})

	failed := make(chan error)
	go func() { failed <- listen(forKubelet, nodeSocket, 0o600) }()
	go func() { failed <- listen(forPods, controllerSocket, 0o660) }()
	return <-failed
}

func listen(server *grpc.Server, socket string, mode fs.FileMode) error {
	if err := os.Remove(socket); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return err
	}
	if err := os.Chmod(socket, mode); err != nil {
		return err
	}
	return server.Serve(listener)
}
