about: Stores logs and searches them. vlagent collects them on each machine.
version: 1.52.2
licence: Apache-2.0
home: https://docs.victoriametrics.com/victorialogs/
optional: true
go:
  programs:
    victoria-logs: github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs
    vlagent: github.com/VictoriaMetrics/VictoriaLogs/app/vlagent
  stamps:
    github.com/VictoriaMetrics/VictoriaMetrics/lib/buildinfo.Version: v1.52.2
