about: Gives each Service of type LoadBalancer an address in your network.
version: 0.16.2
licence: Apache-2.0
home: https://metallb.io
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  toolchain: go1.27.3
  programs:
    controller: go.universe.tf/metallb/controller
    speaker: go.universe.tf/metallb/speaker
  files:
    chart.tar: { module: go.universe.tf/metallb, path: charts/metallb }
