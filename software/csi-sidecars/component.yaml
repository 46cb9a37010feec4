about: Kubernetes' CSI sidecars, which turn PersistentVolumeClaims, resizes, and snapshots into calls to a driver.
version: 6.4.1
licence: Apache-2.0
home: https://kubernetes-csi.github.io/docs/sidecar-containers.html
go:
  programs:
    csi-provisioner: github.com/kubernetes-csi/external-provisioner/v6/cmd/csi-provisioner
    csi-resizer: github.com/kubernetes-csi/external-resizer/v2/cmd/csi-resizer
    csi-snapshotter: github.com/kubernetes-csi/external-snapshotter/v8/cmd/csi-snapshotter
    snapshot-controller: github.com/kubernetes-csi/external-snapshotter/v8/cmd/snapshot-controller
  files:
    volumesnapshots.yaml:
      module: github.com/kubernetes-csi/external-snapshotter/client/v8
      path: config/crd/snapshot.storage.k8s.io_volumesnapshots.yaml
    volumesnapshotcontents.yaml:
      module: github.com/kubernetes-csi/external-snapshotter/client/v8
      path: config/crd/snapshot.storage.k8s.io_volumesnapshotcontents.yaml
    volumesnapshotclasses.yaml:
      module: github.com/kubernetes-csi/external-snapshotter/client/v8
      path: config/crd/snapshot.storage.k8s.io_volumesnapshotclasses.yaml
