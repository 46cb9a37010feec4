// Package release deletes the pods of a silent node, once they provably can't write to their volumes.
// Kubernetes replaces the pod of a StatefulSet only when the former one is gone.
package release

import (
	"context"
	"errors"
	"fmt"
	"log"
	"slices"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	api "k8s.io/client-go/kubernetes/typed/core/v1"
)

// Releaser looks at a cluster. Several may do that at the same time.
type Releaser struct {
	API    api.CoreV1Interface
	Driver string
	// TakeFrom succeeds only if the node can't write to the volume anymore.
	TakeFrom func(ctx context.Context, volume, node string) error
}

// Round looks once at the pods of each unreachable node.
func (r Releaser) Round(ctx context.Context) error {
	nodes, err := r.API.Nodes().List(ctx, meta.ListOptions{})
	if err != nil {
		return err
	}
	for _, node := range nodes.Items {
		if slices.ContainsFunc(node.Spec.Taints, isUnreachable) {
			err = errors.Join(err, r.node(ctx, node.Name))
		}
	}
	return err
}

func isUnreachable(taint core.Taint) bool { return taint.Key == core.TaintNodeUnreachable }

func (r Releaser) node(ctx context.Context, name string) error {
	pods, err := r.API.Pods("").List(ctx, meta.ListOptions{FieldSelector: "spec.nodeName=" + name})
	if err != nil {
		return err
	}
	for _, pod := range pods.Items {
		if failure := r.pod(ctx, pod, pods.Items); failure != nil {
			err = errors.Join(err, fmt.Errorf("%s/%s stays: %w", pod.Namespace, pod.Name, failure))
		}
	}
	return err
}

// #region pod

// pod ends the deletion of a pod, which Kubernetes or a person has begun.
func (r Releaser) pod(ctx context.Context, pod core.Pod, neighbors []core.Pod) error {
	if pod.DeletionTimestamp == nil || sharesWithStaying(pod, neighbors) {
		return nil
	}
	volumes, err := r.fenceable(ctx, pod)
	if err != nil || len(volumes) == 0 {
		return err
	}
	// Try them all. An OSD that has taken over an image starts to count at the first request for it.
	for _, volume := range volumes {
		err = errors.Join(err, r.TakeFrom(ctx, volume, pod.Spec.NodeName))
	}
	if err != nil {
		return err
	}
	log.Printf("deleting %s/%s, whose volumes %s has lost", pod.Namespace, pod.Name, pod.Spec.NodeName)
	return r.API.Pods(pod.Namespace).Delete(ctx, pod.Name, meta.DeleteOptions{
		GracePeriodSeconds: new(int64),
		Preconditions:      meta.NewUIDPreconditions(string(pod.UID)),
	})
}

// #endregion
