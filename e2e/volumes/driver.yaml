# What Kubernetes' tests may expect of the driver. They ignore a misspelled name, and skip its tests.
StorageClass: { FromExistingClassName: block }
SnapshotClass: { FromExistingClassName: block }
DriverInfo:
  Name: rbd.csi.kfs
  SupportedSizeRange: { Min: 1Gi }
  SupportedMountOption: { nodev: {} }
  Capabilities:
    persistence: true
    block: true
    exec: true
    fsGroup: true
    multipods: true
    readWriteOncePod: true
    snapshotDataSource: true
    pvcDataSource: true
    controllerExpansion: true
    nodeExpansion: true
    offlineExpansion: true
    onlineExpansion: true
