# This workflow has been checked with actionlint, but has not run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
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
          apt-get install -y --no-install-recommends ca-certificates curl git maven openssl procps unzip
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v6
        with:
          node-version: '26'
      - uses: actions/checkout@v5
        with:
          # With the history, only the files that have changed since the previous release have their format checked.
          fetch-depth: 0
          persist-credentials: false
      - name: Install Maven
        run: .ci/install-maven
      - name: Run the tests of a submission
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run
      - name: Keep the reports of a failed run
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: target/*-reports
