package release

import (
	"context"
	"errors"
	"slices"
	"testing"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/kubernetes/typed/core/v1/fake"
	recorded "k8s.io/client-go/testing"
)

func claimed(name string) core.VolumeSource {
	return core.VolumeSource{PersistentVolumeClaim: &core.PersistentVolumeClaimVolumeSource{ClaimName: name}}
}

func pod(name string, ending bool, sources ...core.VolumeSource) *core.Pod {
	pod := &core.Pod{ObjectMeta: meta.ObjectMeta{Name: name, Namespace: "book", UID: "7"}}
	pod.Spec.NodeName = "n1"
	if ending {
		pod.DeletionTimestamp = new(meta.Now())
	}
	for _, source := range sources {
		pod.Spec.Volumes = append(pod.Spec.Volumes, core.Volume{VolumeSource: source})
	}
	return pod
}

func cluster(t *testing.T, taint string, pods []*core.Pod) *recorded.Fake {
	objects := []runtime.Object{&core.Node{
		ObjectMeta: meta.ObjectMeta{Name: "n1"}, Spec: core.NodeSpec{Taints: []core.Taint{{Key: taint}}},
	}}
	for name, driver := range map[string]string{"silent": "ours", "answers": "ours", "foreign": "other", "shared": ""} {
		volume := &core.PersistentVolume{ObjectMeta: meta.ObjectMeta{Name: name}}
		if driver != "" {
			volume.Spec.CSI = &core.CSIPersistentVolumeSource{Driver: driver, VolumeHandle: name}
		}
		objects = append(objects, volume, &core.PersistentVolumeClaim{
			ObjectMeta: meta.ObjectMeta{Name: name, Namespace: "book"},
			Spec:       core.PersistentVolumeClaimSpec{VolumeName: name},
		})
	}
	for _, pod := range pods {
		objects = append(objects, pod)
	}
	tracker := recorded.NewObjectTracker(scheme.Scheme, scheme.Codecs.UniversalDecoder())
	for _, object := range objects {
		if err := tracker.Add(object); err != nil {
			t.Fatal(err)
		}
	}
	api := &recorded.Fake{}
	api.AddReactor("*", "*", recorded.ObjectReaction(tracker))
	return api
}

func TestAPodIsDeletedOnlyWhenItCannotWrite(t *testing.T) {
	silent, gone := claimed("silent"), core.TaintNodeUnreachable
	token := core.VolumeSource{Projected: &core.ProjectedVolumeSource{}}
	nas := core.VolumeSource{NFS: &core.NFSVolumeSource{}}
	for name, c := range map[string]struct {
		taint string
		pods  []*core.Pod
		want  []string
	}{
		"fenced":             {gone, []*core.Pod{pod("a", true, token, silent)}, []string{"fence silent", "delete a 7"}},
		"node is reachable":  {core.TaintNodeNotReady, []*core.Pod{pod("a", true, silent)}, nil},
		"not being deleted":  {gone, []*core.Pod{pod("a", false, silent)}, nil},
		"no claim":           {gone, []*core.Pod{pod("a", true, token)}, nil},
		"node answers Ceph":  {gone, []*core.Pod{pod("a", true, claimed("answers"), silent)}, []string{"fence silent"}},
		"shared file system": {gone, []*core.Pod{pod("a", true, silent, claimed("shared"))}, nil},
		"another driver":     {gone, []*core.Pod{pod("a", true, silent, claimed("foreign"))}, nil},
		"unknown claim":      {gone, []*core.Pod{pod("a", true, silent, claimed("missing"))}, nil},
		"a NAS":              {gone, []*core.Pod{pod("a", true, silent, nas)}, nil},
		"a neighbor stays":   {gone, []*core.Pod{pod("a", true, silent), pod("b", false, silent)}, nil},
	} {
		var done []string
		api := cluster(t, c.taint, c.pods)
		api.PrependReactor("delete", "pods", func(action recorded.Action) (bool, runtime.Object, error) {
			deletion := action.(recorded.DeleteAction)
			done = append(done, "delete "+deletion.GetName()+" "+string(*deletion.GetDeleteOptions().Preconditions.UID))
			return true, nil, nil
		})
		takeFrom := func(_ context.Context, volume, node string) error {
			if volume == "answers" || node != "n1" {
				return errors.New("in use")
			}
			done = append(done, "fence "+volume)
			return nil
		}
		_ = Releaser{&fake.FakeCoreV1{Fake: api}, "ours", takeFrom}.Round(t.Context())
		if !slices.Equal(done, c.want) {
			t.Errorf("%s: got %q, want %q", name, done, c.want)
		}
	}
}
