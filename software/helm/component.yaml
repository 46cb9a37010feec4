about: Installs charts, the packages in which most software for Kubernetes comes.
version: 4.3.2
licence: Apache-2.0
home: https://helm.sh
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  toolchain: go1.27.3
  programs:
    helm: helm.sh/helm/v4/cmd/helm
  stamps:
    helm.sh/helm/v4/internal/version.version: v4.3.2
