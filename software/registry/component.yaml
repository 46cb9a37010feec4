about: Stores and serves container images, on the cluster itself.
version: 3.1.2
licence: Apache-2.0
home: https://distribution.github.io/distribution
go:
  programs:
    registry: kfs.local/software/registry
  upstream: github.com/distribution/distribution/v3
  stamps:
    github.com/distribution/distribution/v3/version.version: v3.1.2
