#!/bin/sh
# Copies the manual with every file that it links to, so that its links also work in an archive and in the Debian package.
# usage, in the project's folder: copy-manual.sh FOLDER
set -eu
mkdir -p "$1"
cp -r README.md CHANGELOG.md LICENSE NOTICE docs rules config "$1"
# by name, as docker/secrets must stay out
mkdir -p "$1/docker" "$1/.github"
for file in docker/*; do
  [ -d "$file" ] || cp "$file" "$1/docker"
done
cp .github/*.md "$1/.github"
