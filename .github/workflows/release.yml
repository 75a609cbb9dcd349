name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  # The packages bundle a JVM and its class data archives, so each architecture builds its own.
  packages:
    strategy:
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: bin/release check "$GITHUB_REF_NAME"
      - run: bin/release packages
      - run: echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
        env:
          TOKEN: ${{ github.token }}
      - run: bin/release push-image
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.os }}
          path: target/dist

  publish:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      GH_TOKEN: ${{ github.token }}
      # A private repository can attest only with GitHub Enterprise Cloud; there, set the variable.
      ATTEST: ${{ !github.event.repository.private || vars.ATTEST == 'true' }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: actions/download-artifact@v8
        with:
          path: target/dist
          merge-multiple: true
      - run: bin/release chart
      - run: bin/release sbom
      - run: bin/release checksums
      # Before the release's tag is pushed, so that a failure leaves no partial release.
      - uses: actions/attest-build-provenance@v4
        if: env.ATTEST == 'true'
        with:
          subject-checksums: target/dist/SHA256SUMS
      - run: |
          for program in docker 'helm registry'; do
            echo "$GH_TOKEN" | $program login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          done
      - id: image
        run: |
          digest=$(bin/release push-index)
          printf 'name=ghcr.io/%s\ndigest=%s\n' "${GITHUB_REPOSITORY,,}" "$digest" >>"$GITHUB_OUTPUT"
      - uses: actions/attest-build-provenance@v4
        if: env.ATTEST == 'true'
        with:
          subject-name: ${{ steps.image.outputs.name }}
          subject-digest: ${{ steps.image.outputs.digest }}
      - run: bin/release push-chart
      - run: bin/release push-files

  site:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: micromamba create -q -y -p "$PWD/target/mkdocs" --override-channels -c conda-forge mkdocs-material=9
      - run: make site MKDOCS=target/mkdocs/bin/mkdocs
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site
      - id: deployment
        uses: actions/deploy-pages@v4
