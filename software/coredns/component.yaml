about: The cluster's DNS server.
version: 1.15.0
licence: Apache-2.0
home: https://coredns.io
go:
  programs:
    coredns: kfs.local/software/coredns
  upstream: github.com/coredns/coredns
