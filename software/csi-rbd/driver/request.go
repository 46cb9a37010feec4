package driver

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kfs.local/software/csi-rbd/volume"
)

// An ID is the name of an image: one of these prefixes, and a plain name.
const (
	volumePrefix   = "volume."
	snapshotPrefix = "snapshot."
)

var plain = regexp.MustCompile(`^[A-Za-z0-9-]{1,80}$`)

func imageFor(prefix, name string) string {
	if !plain.MatchString(name) {
		name = fmt.Sprintf("%x", sha256.Sum256([]byte(name)))
	}
	return prefix + name
}

// checkID keeps every text that the driver didn't choose out of commands and paths.
func checkID(prefix, id string) error {
	if id == "" {
		return invalid("the request lacks an ID")
	}
	if name, has := strings.CutPrefix(id, prefix); !has || !plain.MatchString(name) {
		return status.Errorf(codes.NotFound, "%q doesn't exist, because IDs of this kind begin with %q", id, prefix)
	}
	return nil
}

// unlessUnknown is for calls that remove something. What never existed is gone already.
func unlessUnknown(err error) error {
	if status.Code(err) == codes.NotFound {
		return nil
	}
	return err
}

func invalid(format string, values ...any) error {
	return status.Errorf(codes.InvalidArgument, format, values...)
}

var oneNode = []csi.VolumeCapability_AccessMode_Mode{
	csi.VolumeCapability_AccessMode_SINGLE_NODE_WRITER,
	csi.VolumeCapability_AccessMode_SINGLE_NODE_READER_ONLY,
	csi.VolumeCapability_AccessMode_SINGLE_NODE_SINGLE_WRITER,
	csi.VolumeCapability_AccessMode_SINGLE_NODE_MULTI_WRITER,
}

func checkCapabilities(capabilities ...*csi.VolumeCapability) error {
	if len(capabilities) == 0 {
		return invalid("the request lacks a capability")
	}
	for _, capability := range capabilities {
		if capability.GetAccessType() == nil {
			return invalid("the request names neither a file system nor a raw device")
		}
		if !slices.Contains(oneNode, capability.GetAccessMode().GetMode()) {
			return invalid("a block device serves one machine at a time. " +
				"Use ReadWriteOnce or ReadWriteOncePod, or the class shared")
		}
		if kind := capability.GetMount().GetFsType(); kind != "" && kind != "ext4" {
			return invalid("the only file system is ext4, not %q", kind)
		}
	}
	return nil
}

func rangeOf(wanted *csi.CapacityRange) volume.Range {
	return volume.Range{Least: wanted.GetRequiredBytes(), Most: wanted.GetLimitBytes()}
}
