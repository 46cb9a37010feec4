about: The tests with which Kubernetes' storage group compares a driver with the CSI specification.
version: 5.6.0
licence: Apache-2.0
home: https://github.com/kubernetes-csi/csi-test
optional: true
go:
  programs:
    csi-sanity: github.com/kubernetes-csi/csi-test/v5/cmd/csi-sanity
