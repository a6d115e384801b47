# The step release tests make.sh, and the step real-nodes tests image.sh and publish.sh.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  files:
    runs-on: ubuntu-latest
    container: golang:1.26-bookworm
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash configs/release/make.sh
        env:
          TIGHTFIT_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
      - uses: actions/upload-artifact@v4
        with: { name: files, path: build/dist }
  images:
    strategy:
      matrix:
        minor: ["1.35", "1.36", "1.37", "1.38"]
        architecture: [amd64, arm64]
    runs-on: ${{ matrix.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-latest' }}
    container: golang:1.26-bookworm
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash plugins/image.sh --archive ${{ matrix.minor }}-${{ matrix.architecture }}.tar tightfit-scheduler ${{ matrix.minor }}
      - uses: actions/upload-artifact@v4
        with:
          name: image-${{ matrix.minor }}-${{ matrix.architecture }}
          path: "*.tar"
  publish:
    needs: [files, images]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with: { go-version-file: go.mod }
      - uses: actions/download-artifact@v4
        with: { name: files, path: build/dist }
      - uses: actions/download-artifact@v4
        with: { pattern: image-*, merge-multiple: true, path: build/images }
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
      - run: bash configs/release/publish.sh "$GITHUB_REF_NAME" "ghcr.io/$GITHUB_REPOSITORY" build/dist build/images
