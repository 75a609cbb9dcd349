name: Soak

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "names=$(bin/soak --list | jq -cRn '[inputs]')" >>"$GITHUB_OUTPUT"

  soak:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 100
    # The same environment as the job "all" of ci.yml, which gives the reasons.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init
      volumes:
        - /var/tmp/sentinel-ha-docker
    steps:
      - run: umount /var/run/docker.sock && rm -f /var/run/docker.sock
      - uses: actions/checkout@v7
        with:
          # The parts comparison and old-tests build the last release from its commit.
          fetch-depth: 0
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install-packages bzip2 make
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: ./.github/actions/toolchain
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Ends before the job's limit, which would cancel the upload too.
      - run: bin/soak ${{ matrix.part }}
        timeout-minutes: 90
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.part }}
          path: |
            */target/surefire-reports
            target/soak
            target/old-tests/*/tree/*/target/surefire-reports
