about: Stores metrics and draws their graphs. vmagent collects them on each machine, and vmauth checks logins.
version: 1.151.0
licence: Apache-2.0
home: https://docs.victoriametrics.com/victoriametrics/
optional: true
go:
  programs:
    victoria-metrics: github.com/VictoriaMetrics/VictoriaMetrics/app/victoria-metrics
    vmagent: github.com/VictoriaMetrics/VictoriaMetrics/app/vmagent
    vmauth: github.com/VictoriaMetrics/VictoriaMetrics/app/vmauth
  stamps:
    github.com/VictoriaMetrics/VictoriaMetrics/lib/buildinfo.Version: v1.151.0
