// Package ext stands in for a module inside Traefik's repository that the module proxy doesn't serve. Other editions
// of Traefik add settings through these types, and the free one adds none.
package ext

// HTTP is embedded in the settings of all HTTP routing.
type HTTP struct{}

// Router is embedded in the settings of each route.
type Router struct{}
