# Tests a tag such as v0.3.0, builds and starts its release files, and attaches them to a draft, which a person then publishes.
# This workflow has been checked with actionlint, but has not run on GitHub yet.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  release-check:
    uses: ./.github/workflows/release-check.yml

  release:
    needs: [test, release-check]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The archive for Linux contains this Java, so it is the newest update of a build that runs on many distributions.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          check-latest: true
      - name: Install Maven
        run: .ci/install-maven
      - name: Check that the tag names the version in pom.xml
        run: |
          version=$(mvn -B -q help:evaluate -Dexpression=project.version -DforceStdout)
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version." >&2
            exit 1
          fi
      - name: Build the release files
        env:
          MAINTAINER: ${{ vars.DEB_MAINTAINER }}
        run: mvn -B package -Prelease -DskipTests ${MAINTAINER:+"-Ddeb.maintainer=$MAINTAINER"}
      - name: Start both archives
        run: |
          .ci/try-archive "target/tocsin-${GITHUB_REF_NAME#v}-linux-x64.tar.gz"
          .ci/try-archive "target/tocsin-${GITHUB_REF_NAME#v}.tar.gz"
      - name: Install the Debian package and wait for its service
        run: |
          sudo apt-get update
          sudo apt-get install -y ./target/tocsin_*_all.deb
          if ! curl --fail --silent --show-error --retry 120 --retry-delay 1 --retry-all-errors http://127.0.0.1:8626/-/ready; then
            sudo journalctl -u tocsin --no-pager
            exit 1
          fi
          sudo apt-get purge -y tocsin
      - name: Attach the files to a draft
        working-directory: target
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { section++ } section == 1' ../CHANGELOG.md >notes.md
          mapfile -t files < <(cut -c 67- SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Tocsin ${GITHUB_REF_NAME#v}" \
            --notes-file notes.md SHA256SUMS "${files[@]}"
