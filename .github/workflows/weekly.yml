name: Weekly
on:
  schedule:
    - cron: 17 2 * * 6
  workflow_dispatch:
permissions: {}
concurrency: weekly

jobs:
  # These jobs have no cache, so they also show that everything still builds from nothing.
  test:
    strategy:
      fail-fast: false
      matrix:
        suite:
          - lab-book
          - slow
          - by-hand
          - models
          - exercises
          - volumes
          - databases
          - three
          - joining
          - workers
          - applications
          - home-cluster
          - rolling
          - bad-days
          - older-editions
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    permissions:
      contents: read
    container:
      image: node:24-bookworm
      options: --privileged --init --shm-size 8g
      volumes:
        - /usr/local/lib/android:/unused-sdks/android
        - /usr/share/dotnet:/unused-sdks/dotnet
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The tests build clusters of earlier editions from their commits.
          fetch-depth: 0
      - run: .ci/prepare-container
      - run: ./kfs test lab-build "$SUITE" --within 345
        env:
          SUITE: ${{ matrix.suite }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: ${{ !cancelled() }}
        with:
          name: results-${{ matrix.suite }}
          path: test-results
