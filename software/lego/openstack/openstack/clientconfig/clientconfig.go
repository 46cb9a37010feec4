// Package clientconfig stands in for a module that the module proxy doesn't serve. lego needs it only to get ACME
// certificates through OpenStack's DNS with the file clouds.yaml, which this build therefore refuses.
package clientconfig

import (
	"errors"

	"github.com/gophercloud/gophercloud/v2"
)

var errMissing = errors.New("this build of lego can't read OpenStack's clouds.yaml")

// ClientOpts names an entry of clouds.yaml.
type ClientOpts struct{ Cloud string }

// Cloud is such an entry.
type Cloud struct{ RegionName string }

// AuthOptions always fails.
func AuthOptions(*ClientOpts) (*gophercloud.AuthOptions, error) { return nil, errMissing }

// GetCloudFromYAML always fails.
func GetCloudFromYAML(*ClientOpts) (*Cloud, error) { return nil, errMissing }
