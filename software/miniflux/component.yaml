about: A reader for news feeds, the book's example of a real application.
version: 2.3.5
licence: Apache-2.0
home: https://miniflux.app
optional: true
go:
  programs:
    miniflux: miniflux.app/v2
  stamps:
    miniflux.app/v2/internal/version.Version: 2.3.5
