package driver

import (
	"context"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/protobuf/types/known/timestamppb"

	"kfs.local/software/csi-rbd/volume"
)

func (c controller) CreateSnapshot(
	ctx context.Context, request *csi.CreateSnapshotRequest,
) (*csi.CreateSnapshotResponse, error) {
	if request.Name == "" {
		return nil, invalid("the request lacks a name")
	}
	if err := checkID(volumePrefix, request.SourceVolumeId); err != nil {
		return nil, err
	}
	name := imageFor(snapshotPrefix, request.Name)
	image, err := c.store.Create(ctx, volume.Order{Name: name, Source: request.SourceVolumeId})
	return &csi.CreateSnapshotResponse{Snapshot: &csi.Snapshot{
		SnapshotId:     name,
		SourceVolumeId: image.Source,
		SizeBytes:      image.Size,
		CreationTime:   timestamppb.New(image.Created),
		ReadyToUse:     true,
	}}, err
}

func (c controller) DeleteSnapshot(
	ctx context.Context, request *csi.DeleteSnapshotRequest,
) (*csi.DeleteSnapshotResponse, error) {
	if err := checkID(snapshotPrefix, request.SnapshotId); err != nil {
		return &csi.DeleteSnapshotResponse{}, unlessUnknown(err)
	}
	return &csi.DeleteSnapshotResponse{}, c.store.Delete(ctx, request.SnapshotId)
}
