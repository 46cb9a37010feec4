about: The ingress controller, which routes each HTTP request to the site that it names.
version: 3.8.3
licence: MIT
home: https://traefik.io/traefik
optional: true
go:
  toolchain: go1.27.3
  programs:
    traefik: github.com/traefik/traefik/v3/cmd/traefik
  files:
    gateway-api.tar: { module: sigs.k8s.io/gateway-api, path: config/crd/standard }
  stamps:
    github.com/traefik/traefik/v3/pkg/version.Version: 3.8.3
