about: The cluster's database, a replicated key-value store.
version: 3.7.4
licence: Apache-2.0
home: https://etcd.io
go:
  programs:
    etcd: go.etcd.io/etcd/server/v3
    etcdctl: go.etcd.io/etcd/etcdctl/v3
    etcdutl: go.etcd.io/etcd/etcdutl/v3
