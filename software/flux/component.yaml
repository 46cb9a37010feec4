about: Flux's controllers, which deploy applications from a Git repository, and SOPS, which encrypts their secrets.
version: 1.10.3
licence: Apache-2.0 AND MPL-2.0
home: https://fluxcd.io
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  # Use `go mod tidy -e` here: the module proxy lacks three modules that only Flux's own tests import.
  toolchain: go1.27.3
  programs:
    source-controller: github.com/fluxcd/source-controller
    kustomize-controller: github.com/fluxcd/kustomize-controller
    helm-controller: github.com/fluxcd/helm-controller
    sops: github.com/getsops/sops/v3/cmd/sops
  files:
    source-controller.tar: { module: github.com/fluxcd/source-controller, path: config }
    kustomize-controller.tar: { module: github.com/fluxcd/kustomize-controller, path: config }
    helm-controller.tar: { module: github.com/fluxcd/helm-controller, path: config }
