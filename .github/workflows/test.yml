name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions: {}
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        scope: [quick, lab]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    # The tests use Debian's packages. The lab needs namespaces, a network device, and shared memory.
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
      - run: .ci/prepare-container
      # A build's directory is named after its inputs, so whatever has changed is built again.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        if: ${{ matrix.scope == 'lab' }}
        with:
          key: lab-${{ hashFiles('software/**', 'lab/uml/**', 'lab/packages.ts', '!**/*.test.ts', '!**/*.md') }}
          path: |
            ~/.cache/kfs/*
            !~/.cache/kfs/go-*
            !~/.cache/kfs/kvm
            !~/.cache/kfs/states
      # A suite that hasn't ended shortly before the job's limit fails by name.
      - run: ./kfs test --scope "$SCOPE" --within 170
        env:
          SCOPE: ${{ matrix.scope }}

  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/lint
