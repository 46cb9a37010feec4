// Package nfqueue lets kube-network-policies 0.8.0, which imports version 1 of this library, use version 2.
// Not every module proxy serves version 1. Go can't replace one major version by another without a module in between.
// Delete this directory when kube-network-policies imports version 2 itself.
package nfqueue

import v2 "github.com/florianl/go-nfqueue/v2"

type (
	Attribute = v2.Attribute
	Config    = v2.Config
	Nfqueue   = v2.Nfqueue
)

const (
	NfAccept            = v2.NfAccept
	NfDrop              = v2.NfDrop
	NfQaCfgFlagFailOpen = v2.NfQaCfgFlagFailOpen
	NfQaCfgFlagGSO      = v2.NfQaCfgFlagGSO
	NfQnlCopyPacket     = v2.NfQnlCopyPacket
)

var Open = v2.Open
