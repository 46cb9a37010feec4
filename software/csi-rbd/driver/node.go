package driver

import (
	"context"
	"errors"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"

	"kfs.local/software/csi-rbd/volume"
)

// The kubelet's retries slow down to two minutes, so a call waits a little for a volume that is about to be free.
const (
	attempts = 6
	pause    = 3 * time.Second
)

// node answers the kubelet.
type node struct {
	csi.UnimplementedNodeServer
	store *volume.Store
}

func (n node) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: n.store.Node}, nil
}

func (node) NodeGetCapabilities(
	context.Context, *csi.NodeGetCapabilitiesRequest,
) (*csi.NodeGetCapabilitiesResponse, error) {
	response := &csi.NodeGetCapabilitiesResponse{}
	for _, call := range []csi.NodeServiceCapability_RPC_Type{
		csi.NodeServiceCapability_RPC_STAGE_UNSTAGE_VOLUME,
		csi.NodeServiceCapability_RPC_GET_VOLUME_STATS,
		csi.NodeServiceCapability_RPC_EXPAND_VOLUME,
		csi.NodeServiceCapability_RPC_SINGLE_NODE_MULTI_WRITER,
	} {
		response.Capabilities = append(response.Capabilities, &csi.NodeServiceCapability{
			Type: &csi.NodeServiceCapability_Rpc{Rpc: &csi.NodeServiceCapability_RPC{Type: call}},
		})
	}
	return response, nil
}

func checkPath(id, path string) error {
	if path == "" {
		return invalid("the request lacks a path")
	}
	return checkID(volumePrefix, id)
}

func useOf(id, staging string, capability *csi.VolumeCapability) (volume.Use, error) {
	if err := checkCapabilities(capability); err != nil {
		return volume.Use{}, err
	}
	return volume.Use{
		Image: id, Staging: staging, Raw: capability.GetBlock() != nil, Options: capability.GetMount().GetMountFlags(),
	}, checkPath(id, staging)
}

func (n node) NodeStageVolume(
	ctx context.Context, request *csi.NodeStageVolumeRequest,
) (*csi.NodeStageVolumeResponse, error) {
	use, err := useOf(request.VolumeId, request.StagingTargetPath, request.VolumeCapability)
	if err != nil {
		return nil, err
	}
	_, err = n.store.Stage(ctx, use)
	for attempt := 1; attempt < attempts && errors.Is(err, volume.ErrInUse); attempt++ {
		time.Sleep(pause)
		_, err = n.store.Stage(ctx, use)
	}
	return &csi.NodeStageVolumeResponse{}, err
}

func (n node) NodeUnstageVolume(
	ctx context.Context, request *csi.NodeUnstageVolumeRequest,
) (*csi.NodeUnstageVolumeResponse, error) {
	if err := checkPath(request.VolumeId, request.StagingTargetPath); err != nil {
		return &csi.NodeUnstageVolumeResponse{}, unlessUnknown(err)
	}
	return &csi.NodeUnstageVolumeResponse{}, n.store.Unstage(ctx, request.VolumeId, request.StagingTargetPath)
}

func (n node) NodePublishVolume(
	ctx context.Context, request *csi.NodePublishVolumeRequest,
) (*csi.NodePublishVolumeResponse, error) {
	if request.TargetPath == "" {
		return nil, invalid("the request lacks a path")
	}
	use, err := useOf(request.VolumeId, request.StagingTargetPath, request.VolumeCapability)
	if err != nil {
		return nil, err
	}
	mode := request.VolumeCapability.AccessMode.Mode
	return &csi.NodePublishVolumeResponse{}, n.store.Publish(ctx, use, volume.Target{
		Path:     request.TargetPath,
		ReadOnly: request.Readonly || mode == csi.VolumeCapability_AccessMode_SINGLE_NODE_READER_ONLY,
		Alone:    mode == csi.VolumeCapability_AccessMode_SINGLE_NODE_SINGLE_WRITER,
	})
}

func (n node) NodeUnpublishVolume(
	ctx context.Context, request *csi.NodeUnpublishVolumeRequest,
) (*csi.NodeUnpublishVolumeResponse, error) {
	if err := checkPath(request.VolumeId, request.TargetPath); err != nil {
		return &csi.NodeUnpublishVolumeResponse{}, unlessUnknown(err)
	}
	return &csi.NodeUnpublishVolumeResponse{}, n.store.Unpublish(ctx, request.VolumeId, request.TargetPath)
}

func (n node) NodeExpandVolume(
	ctx context.Context, request *csi.NodeExpandVolumeRequest,
) (*csi.NodeExpandVolumeResponse, error) {
	if err := checkPath(request.VolumeId, request.VolumePath); err != nil {
		return nil, err
	}
	return &csi.NodeExpandVolumeResponse{}, n.store.Expand(ctx, request.VolumeId, request.VolumePath)
}

func (n node) NodeGetVolumeStats(
	_ context.Context, request *csi.NodeGetVolumeStatsRequest,
) (*csi.NodeGetVolumeStatsResponse, error) {
	if err := checkPath(request.VolumeId, request.VolumePath); err != nil {
		return nil, err
	}
	bytes, inodes, err := n.store.Usage(request.VolumeId, request.VolumePath)
	usage := []*csi.VolumeUsage{usageOf(csi.VolumeUsage_BYTES, bytes)}
	if inodes != nil {
		usage = append(usage, usageOf(csi.VolumeUsage_INODES, *inodes))
	}
	return &csi.NodeGetVolumeStatsResponse{Usage: usage}, err
}

func usageOf(unit csi.VolumeUsage_Unit, usage volume.Usage) *csi.VolumeUsage {
	return &csi.VolumeUsage{Unit: unit, Total: usage.Total, Used: usage.Used, Available: usage.Available}
}
