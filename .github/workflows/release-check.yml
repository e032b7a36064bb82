# Runs the parts of .ci/release side by side: every night, on request, and before release.yml publishes.
# This workflow has been checked with actionlint, but has not run on GitHub yet.
name: Release check

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        part: [nights, histories, stops, drills, generated, failover, stories, outages, upgrade, packages]
    runs-on: ubuntu-24.04
    # The tests fetch programs such as Prometheus from Debian's packages.
    container:
      image: debian:12
      options: --init --shm-size 1g
    timeout-minutes: 90
    steps:
      - name: Install git and a first Maven
        run: |
          apt-get update
          apt-get install -y --no-install-recommends binutils ca-certificates curl git maven openssl procps unzip
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v6
        with:
          node-version: '26'
      - uses: actions/checkout@v5
        with:
          # The part upgrade builds the previous release from the history.
          fetch-depth: 0
          persist-credentials: false
      - name: Install Maven
        run: .ci/install-maven
      - name: Run one part
        run: |
          git config --global --add safe.directory '*'
          .ci/release ${{ matrix.part }}
      - name: Keep the reports of a failed run
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.part }}
          path: |
            target/*-reports
            target/nights
