about: An ACME client, which gets publicly trusted certificates through the API of a DNS provider.
version: 5.10.3
licence: MIT
home: https://go-acme.github.io/lego/
optional: true
go:
  # The same Go and the same libraries as Traefik, which contains lego's DNS providers, so that they're compiled only once.
  toolchain: go1.27.3
  programs:
    lego: github.com/go-acme/lego/v5
  stamps:
    main.version: v5.10.3
