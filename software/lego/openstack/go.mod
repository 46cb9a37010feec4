module github.com/gophercloud/utils/v2

go 1.27.0

require github.com/gophercloud/gophercloud/v2 v2.16.0
