package driver

import (
	"context"
	"errors"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kfs.local/software/csi-rbd/ceph"
	"kfs.local/software/csi-rbd/command"
	"kfs.local/software/csi-rbd/volume"
)

// calls lets one call at a time work on a volume.
type calls struct{ running sync.Map }

type call struct {
	begun   time.Time
	command atomic.Value
}

// intercept lets a call finish after its caller has given up. The caller's next attempt learns what it waits for.
func (c *calls) intercept(
	ctx context.Context, request any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler,
) (any, error) {
	if image := subject(request); image != "" {
		own := &call{begun: time.Now()}
		if other, busy := c.running.LoadOrStore(image, own); busy {
			return nil, status.Errorf(codes.Aborted, "an earlier call for %s has run for %s, and waits for: %v",
				image, time.Since(other.(*call).begun).Round(time.Second), other.(*call).command.Load())
		}
		defer c.running.Delete(image)
		ctx = command.Noting(context.WithoutCancel(ctx), &own.command)
	}
	response, err := handle(ctx, request)
	if err != nil {
		log.Printf("%s: %v", info.FullMethod, err)
		return nil, withCode(err)
	}
	return response, nil
}

// subject returns the volume or snapshot that a request changes, or "".
func subject(request any) string {
	switch request := request.(type) {
	case *csi.NodeGetVolumeStatsRequest:
		return ""
	case *csi.CreateVolumeRequest:
		return imageFor(volumePrefix, request.Name)
	case *csi.CreateSnapshotRequest:
		return imageFor(snapshotPrefix, request.Name)
	case interface{ GetVolumeId() string }:
		return request.GetVolumeId()
	case interface{ GetSnapshotId() string }:
		return request.GetSnapshotId()
	}
	return ""
}

var refusals = []struct {
	kind error
	code codes.Code
}{
	{volume.ErrInUse, codes.FailedPrecondition},
	{volume.ErrDifferent, codes.AlreadyExists},
	{volume.ErrSize, codes.OutOfRange},
	{volume.ErrTooMany, codes.ResourceExhausted},
	{volume.ErrNotHere, codes.NotFound},
	{ceph.ErrNoImage, codes.NotFound},
}

// withCode chooses Unavailable for a failure, because callers then assume that something may have happened, and clean up.
func withCode(err error) error {
	if _, has := status.FromError(err); has {
		return err
	}
	for _, refusal := range refusals {
		if errors.Is(err, refusal.kind) {
			return status.Error(refusal.code, err.Error())
		}
	}
	return status.Error(codes.Unavailable, err.Error())
}
