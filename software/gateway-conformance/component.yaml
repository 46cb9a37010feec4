about: The conformance tests of the Gateway API, and the backend that they route to.
version: 1.7.0
licence: Apache-2.0
home: https://gateway-api.sigs.k8s.io/concepts/conformance/
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  toolchain: go1.27.3
  programs:
    echo-basic: sigs.k8s.io/gateway-api-conformance-images/echo-basic
  tests:
    conformance.test: sigs.k8s.io/gateway-api/conformance
