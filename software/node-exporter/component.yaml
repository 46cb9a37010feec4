about: Reports a machine's processors, memory, disks, and network as metrics.
version: 1.9.0
licence: Apache-2.0
home: https://github.com/prometheus/node_exporter
optional: true
debian:
  package: prometheus-node-exporter
  version: 1.9.0-1
  files:
    node_exporter: /usr/bin/prometheus-node-exporter
