package release

import (
	"context"
	"slices"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// claimOf returns the name of a volume's claim, or "".
func claimOf(pod core.Pod, volume core.Volume) string {
	switch {
	case volume.PersistentVolumeClaim != nil:
		return volume.PersistentVolumeClaim.ClaimName
	case volume.Ephemeral != nil:
		return pod.Name + "-" + volume.Name
	}
	return ""
}

// private reports whether no other machine can see what a pod writes to this volume.
func private(volume core.Volume) bool {
	return volume.ConfigMap != nil || volume.Secret != nil || volume.Projected != nil ||
		volume.DownwardAPI != nil || volume.EmptyDir != nil || volume.Image != nil
}

// fenceable returns the driver's IDs for a pod's claims, or none if the pod can write anywhere else.
func (r Releaser) fenceable(ctx context.Context, pod core.Pod) (ids []string, err error) {
	for _, volume := range pod.Spec.Volumes {
		if private(volume) {
			continue
		}
		name := claimOf(pod, volume)
		if name == "" {
			return nil, nil
		}
		claim, err := r.API.PersistentVolumeClaims(pod.Namespace).Get(ctx, name, meta.GetOptions{})
		if err != nil || claim.Spec.VolumeName == "" {
			return nil, err
		}
		bound, err := r.API.PersistentVolumes().Get(ctx, claim.Spec.VolumeName, meta.GetOptions{})
		if err != nil || bound.Spec.CSI == nil || bound.Spec.CSI.Driver != r.Driver {
			return nil, err
		}
		ids = append(ids, bound.Spec.CSI.VolumeHandle)
	}
	return ids, nil
}

// sharesWithStaying reports whether fencing would leave another pod of the node on a dead device.
func sharesWithStaying(pod core.Pod, neighbors []core.Pod) bool {
	own := claimsOf(pod)
	return slices.ContainsFunc(neighbors, func(other core.Pod) bool {
		ended := other.Status.Phase == core.PodSucceeded || other.Status.Phase == core.PodFailed
		return other.Namespace == pod.Namespace && other.DeletionTimestamp == nil && !ended &&
			slices.ContainsFunc(claimsOf(other), func(claim string) bool { return slices.Contains(own, claim) })
	})
}

func claimsOf(pod core.Pod) (claims []string) {
	for _, volume := range pod.Spec.Volumes {
		if claim := claimOf(pod, volume); claim != "" {
			claims = append(claims, claim)
		}
	}
	return claims
}
