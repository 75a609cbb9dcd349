name: Soak

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # The same environment as the job "all" of ci.yml, which gives the reasons.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init
      volumes:
        - /var/tmp/sentinel-ha-docker
    steps:
      - run: umount /var/run/docker.sock && rm -f /var/run/docker.sock
      - uses: actions/checkout@v7
      - run: .ci/install-packages bzip2 make
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      # bin/test and the launcher look there, so the test groups run on a release's JVM.
      - run: mkdir -p /opt/java && ln -s "$JAVA_HOME_25_X64" /opt/java/25
      # Ends before the job's limit, which would cancel the upload too.
      - run: make soak
        timeout-minutes: 340
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-soak
          path: |
            */target/surefire-reports
            target/simulation.log
