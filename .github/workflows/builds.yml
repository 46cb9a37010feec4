name: Builds
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions: {}
concurrency: builds

jobs:
  missing:
    # A fork publishes only when its owner starts the workflow.
    if: ${{ !github.event.repository.fork || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    outputs:
      builds: ${{ steps.missing.outputs.builds }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: missing
        run: .ci/release missing >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # All builds together wouldn't fit on one runner's disk, so each has a job of its own.
  build:
    needs: missing
    if: ${{ needs.missing.outputs.builds != '[]' }}
    strategy:
      fail-fast: false
      matrix:
        build: ${{ fromJSON(needs.missing.outputs.builds) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    # The builder needs namespaces and mounts.
    container:
      image: node:24-bookworm
      options: --privileged --init
      volumes:
        - /usr/local/lib/android:/unused-sdks/android
        - /usr/share/dotnet:/unused-sdks/dotnet
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/prepare-container
      - run: ./kfs software pack "$BUILD"
        env:
          BUILD: ${{ matrix.build }}
          KFS_RELEASES: none
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: build-${{ strategy.job-index }}
          path: builds
          if-no-files-found: error
          retention-days: 1

  # The only job that may write installs no package, and runs nothing that was built. A failed build holds up no other.
  upload:
    needs: build
    if: ${{ !cancelled() && needs.build.result != 'skipped' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: builds
      - run: .ci/release upload builds
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
