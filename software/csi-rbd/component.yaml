about: Gives pods block devices from Ceph, each on one machine at a time. Our own CSI driver.
version: 1.0.0
licence: MIT
home: https://github.com/container-storage-interface/spec
go:
  programs:
    csi-rbd: kfs.local/software/csi-rbd/cmd/csi-rbd
    csi-rbd-release: kfs.local/software/csi-rbd/cmd/csi-rbd-release
