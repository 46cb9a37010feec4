name: Release
on:
  workflow_dispatch:
permissions: {}
concurrency: release

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    container: &container
      image: node:24-bookworm
      options: --privileged --init --shm-size 8g
      volumes:
        - /usr/local/lib/android:/unused-sdks/android
        - /usr/share/dotnet:/unused-sdks/dotnet
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/prepare-container
      - &cache
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          key: release-${{ hashFiles('software/**', 'lab/uml/**', 'lab/packages.ts', '!**/*.test.ts', '!**/*.md') }}
          path: |
            ~/.cache/kfs/*
            !~/.cache/kfs/go-*
            !~/.cache/kfs/kvm
            !~/.cache/kfs/states
      - run: ./kfs test lab-build
      - run: ./kfs software build --no-mirror
        env:
          KFS_RELEASES: none

  test:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        # The same as in content/release.yaml.
        suite: [bare, api, one-machine, aged, last-release, failover, restored, second-edition]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    permissions:
      contents: read
    container: *container
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The tests build clusters of earlier editions from their commits.
          fetch-depth: 0
      - run: .ci/prepare-container
      - *cache
      - run: ./kfs test --release "$SUITE" --within 340
        env:
          SUITE: ${{ matrix.suite }}
      # .ci/passes collects these.
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: pass-${{ matrix.suite }}
          path: content/passes.json
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: ${{ !cancelled() }}
        with:
          name: results-${{ matrix.suite }}
          path: test-results
