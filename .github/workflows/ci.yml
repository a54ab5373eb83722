# The quick tier, and beside it the parts of the thorough one. Debian 12 has the versions of the servers that the models follow.
name: CI
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

jobs:
  debian:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [quick, exhaustive, servers, page]
    runs-on: ubuntu-24.04
    container: rust:1.100.1-bookworm
    timeout-minutes: 150
    permissions:
      contents: read
      pages: read
    outputs:
      site: ${{ steps.site.outputs.base_url }} # only the part `page` sets it, and only if the repository has Pages
    env:
      HOME: /root # Firefox refuses a home folder of another user
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
        with:
          part: ${{ matrix.part }}
      - if: matrix.part == 'page'
        uses: mamba-org/setup-micromamba@v3 # for binaryen
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - if: matrix.part == 'page' && github.ref == 'refs/heads/main' && github.event_name == 'push'
        id: site
        uses: actions/configure-pages@v6 # tells the address at which the site is published
        continue-on-error: true # without GitHub Pages, the tests still run
      - run: .ci/run ${{ matrix.part }}
        env:
          SITE_URL: ${{ steps.site.outputs.base_url }}
      - if: matrix.part == 'page'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - if: matrix.part == 'page'
        uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist

  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
        with:
          part: test
      - run: make test

  fidelity:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    container: rust:1.100.1-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
        with:
          part: fidelity
      - uses: mamba-org/setup-micromamba@v3 # for MySQL
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make fidelity

  publish:
    if: needs.debian.outputs.site != ''
    needs: debian
    concurrency: pages
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.page.outputs.page_url }}
    steps:
      - id: page
        uses: actions/deploy-pages@v5

  package:
    if: github.ref_type == 'tag'
    needs: [debian, macos]
    strategy:
      matrix:
        include:
          # The oldest Debian with an image of this Rust, so that the program runs on most systems.
          - { os: ubuntu-24.04, container: "rust:1.100.1-bookworm", name: linux-x86_64 }
          - { os: macos-15, container: "", name: macos-arm64 }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: tools/setup rust
      # The site that was tested goes into the program.
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - run: make --old-file=dist package
      - run: tar -czf faultline-${{ matrix.name }}.tar.gz LICENSE-APACHE LICENSE-MIT -C target/release faultline
      - uses: actions/upload-artifact@v7
        with:
          name: faultline-${{ matrix.name }}
          path: faultline-${{ matrix.name }}.tar.gz

  release:
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: faultline-site
      - uses: actions/download-artifact@v8
        with:
          pattern: faultline-*
          merge-multiple: true
      - run: zip -qr faultline-site.zip faultline-site
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes faultline-site.zip faultline-*.tar.gz
