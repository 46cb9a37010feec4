package driver

import (
	"context"
	"strings"
	"testing"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kfs.local/software/csi-rbd/command"
)

func TestACallOutlivesItsCallerAndTheNextOneLearnsWhy(t *testing.T) {
	c, info := new(calls), &grpc.UnaryServerInfo{}
	request := &csi.NodeStageVolumeRequest{VolumeId: "volume.a"}
	nothing := func(context.Context, any) (any, error) { return nil, nil }
	gaveUp, giveUp := context.WithCancel(t.Context())
	giveUp()
	_, err := c.intercept(gaveUp, request, info, func(ctx context.Context, _ any) (any, error) {
		_, err := command.Run(ctx, command.Quick, "true", "slow")
		_, refusal := c.intercept(t.Context(), &csi.CreateVolumeRequest{Name: "a"}, info, nothing)
		if status.Code(refusal) != codes.Aborted || !strings.Contains(refusal.Error(), "true slow") {
			t.Errorf("got %v", refusal)
		}
		return nil, err
	})
	if _, later := c.intercept(t.Context(), request, info, nothing); err != nil || later != nil {
		t.Fatal(err, later)
	}
}

func TestOnlyTheDriversOwnNamesReachACommand(t *testing.T) {
	for _, text := range []string{"--help", "a/b", "a@b", "../a", "a b", "a\n", "ä", strings.Repeat("a", 128)} {
		if err := checkID(volumePrefix, imageFor(volumePrefix, text)); err != nil {
			t.Errorf("the name %q: %v", text, err)
		}
		if checkID(volumePrefix, text) == nil || (text != "--help" && checkID(volumePrefix, volumePrefix+text) == nil) {
			t.Errorf("the ID %q was accepted", text)
		}
	}
	if checkID(volumePrefix, "snapshot.a") == nil {
		t.Error("a snapshot was accepted as a volume")
	}
}
