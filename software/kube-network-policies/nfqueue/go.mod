module github.com/florianl/go-nfqueue

go 1.26.4

require github.com/florianl/go-nfqueue/v2 v2.0.3
