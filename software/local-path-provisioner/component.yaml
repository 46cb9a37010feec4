about: Creates a directory for each PersistentVolumeClaim, on a local disk or a shared file system.
version: 0.0.37
licence: Apache-2.0
home: https://github.com/rancher/local-path-provisioner
go:
  programs:
    local-path-provisioner: github.com/rancher/local-path-provisioner
  stamps:
    main.VERSION: v0.0.37
