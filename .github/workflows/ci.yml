name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  first-tier:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: actions/cache@v5
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.os }}-${{ hashFiles('**/pom.xml') }}
      - run: bin/test --lint
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.os }}
          path: '*/target/surefire-reports'

  all:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The second tier compares with Debian 12's Redis 7.0. It creates network namespaces and starts
    # its own Docker engine, whose data must not be on the container's overlay file system.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init
      volumes:
        - /var/tmp/sentinel-ha-docker
    steps:
      # Hide the runner's Docker engine: the tests mount local paths and connect to container addresses.
      - run: umount /var/run/docker.sock && rm -f /var/run/docker.sock
      - uses: actions/checkout@v7
      - run: .ci/install-packages bzip2
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: ./.github/actions/toolchain
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-all
          path: '*/target/surefire-reports'
