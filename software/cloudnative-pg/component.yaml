about: An operator that runs PostgreSQL with a standby, and moves the primary when its machine leaves.
version: 1.30.2
licence: Apache-2.0
home: https://cloudnative-pg.io
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  toolchain: go1.27.3
  programs:
    manager: github.com/cloudnative-pg/cloudnative-pg/cmd/manager
  files:
    cnpg.yaml: { module: github.com/cloudnative-pg/cloudnative-pg, path: releases/cnpg-1.30.2.yaml }
