package driver

import (
	"context"
	"maps"
	"slices"

	"github.com/container-storage-interface/spec/lib/go/csi"

	"kfs.local/software/csi-rbd/volume"
)

// controller answers the calls that concern the pool. Any node can do that.
type controller struct {
	csi.UnimplementedControllerServer
	store *volume.Store
}

func (controller) ControllerGetCapabilities(
	context.Context, *csi.ControllerGetCapabilitiesRequest,
) (*csi.ControllerGetCapabilitiesResponse, error) {
	response := &csi.ControllerGetCapabilitiesResponse{}
	for _, call := range []csi.ControllerServiceCapability_RPC_Type{
		csi.ControllerServiceCapability_RPC_CREATE_DELETE_VOLUME,
		csi.ControllerServiceCapability_RPC_CREATE_DELETE_SNAPSHOT,
		csi.ControllerServiceCapability_RPC_CLONE_VOLUME,
		csi.ControllerServiceCapability_RPC_EXPAND_VOLUME,
		csi.ControllerServiceCapability_RPC_SINGLE_NODE_MULTI_WRITER,
	} {
		response.Capabilities = append(response.Capabilities, &csi.ControllerServiceCapability{
			Type: &csi.ControllerServiceCapability_Rpc{Rpc: &csi.ControllerServiceCapability_RPC{Type: call}},
		})
	}
	return response, nil
}

func (c controller) CreateVolume(
	ctx context.Context, request *csi.CreateVolumeRequest,
) (*csi.CreateVolumeResponse, error) {
	order, err := orderOf(request)
	if err != nil {
		return nil, err
	}
	image, err := c.store.Create(ctx, order)
	return &csi.CreateVolumeResponse{Volume: &csi.Volume{
		VolumeId: order.Name, CapacityBytes: image.Size, ContentSource: request.VolumeContentSource,
	}}, err
}

func orderOf(request *csi.CreateVolumeRequest) (order volume.Order, err error) {
	if request.Name == "" {
		return order, invalid("the request lacks a name")
	}
	if len(request.Parameters)+len(request.MutableParameters) > 0 {
		return order, invalid("this driver has no parameters; remove %q from the class",
			slices.AppendSeq(slices.Sorted(maps.Keys(request.Parameters)), maps.Keys(request.MutableParameters)))
	}
	if err := checkCapabilities(request.VolumeCapabilities...); err != nil {
		return order, err
	}
	order = volume.Order{
		Name: imageFor(volumePrefix, request.Name),
		Size: rangeOf(request.CapacityRange),
		Raw:  request.VolumeCapabilities[0].GetBlock() != nil,
	}
	switch source := request.VolumeContentSource; {
	case source.GetSnapshot() != nil:
		order.Source = source.GetSnapshot().SnapshotId
		err = checkID(snapshotPrefix, order.Source)
	case source != nil:
		order.Source = source.GetVolume().GetVolumeId()
		err = checkID(volumePrefix, order.Source)
	}
	return order, err
}

func (c controller) DeleteVolume(
	ctx context.Context, request *csi.DeleteVolumeRequest,
) (*csi.DeleteVolumeResponse, error) {
	if err := checkID(volumePrefix, request.VolumeId); err != nil {
		return &csi.DeleteVolumeResponse{}, unlessUnknown(err)
	}
	return &csi.DeleteVolumeResponse{}, c.store.Trash(ctx, request.VolumeId)
}

func (c controller) ControllerExpandVolume(
	ctx context.Context, request *csi.ControllerExpandVolumeRequest,
) (*csi.ControllerExpandVolumeResponse, error) {
	if request.CapacityRange == nil {
		return nil, invalid("the request lacks a size")
	}
	if err := checkID(volumePrefix, request.VolumeId); err != nil {
		return nil, err
	}
	size, err := c.store.Grow(ctx, request.VolumeId, rangeOf(request.CapacityRange))
	return &csi.ControllerExpandVolumeResponse{
		CapacityBytes: size, NodeExpansionRequired: request.VolumeCapability.GetBlock() == nil,
	}, err
}

// ControllerUnpublishVolume is called by csi-rbd-release. Kubernetes doesn't, because the driver attaches nothing.
func (c controller) ControllerUnpublishVolume(
	ctx context.Context, request *csi.ControllerUnpublishVolumeRequest,
) (*csi.ControllerUnpublishVolumeResponse, error) {
	if request.NodeId == "" {
		return nil, invalid("the request lacks a node")
	}
	if err := checkID(volumePrefix, request.VolumeId); err != nil {
		return nil, err
	}
	return &csi.ControllerUnpublishVolumeResponse{}, c.store.TakeFrom(ctx, request.VolumeId, request.NodeId)
}

func (c controller) ValidateVolumeCapabilities(
	ctx context.Context, request *csi.ValidateVolumeCapabilitiesRequest,
) (*csi.ValidateVolumeCapabilitiesResponse, error) {
	if len(request.VolumeCapabilities) == 0 {
		return nil, invalid("the request lacks a capability")
	}
	if err := checkID(volumePrefix, request.VolumeId); err != nil {
		return nil, err
	}
	if _, err := c.store.Find(ctx, request.VolumeId); err != nil {
		return nil, err
	}
	if err := checkCapabilities(request.VolumeCapabilities...); err != nil {
		return &csi.ValidateVolumeCapabilitiesResponse{Message: err.Error()}, nil
	}
	return &csi.ValidateVolumeCapabilitiesResponse{
		Confirmed: &csi.ValidateVolumeCapabilitiesResponse_Confirmed{VolumeCapabilities: request.VolumeCapabilities},
	}, nil
}
