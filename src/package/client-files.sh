#!/usr/bin/env bash
# Copies the client jar, its sources and its POM from TARGET to FOLDER, under the names that Maven gives them in a repository.
# usage: client-files.sh TARGET VERSION FOLDER
set -euo pipefail
target=$1 version=$2 folder=$3
rm -f "$folder"/tocsin-client-[0-9]*
cp "$target/tocsin-client.jar" "$folder/tocsin-client-$version.jar"
cp "$target/tocsin-client-sources.jar" "$folder/tocsin-client-$version-sources.jar"
cp "$target/client/client-pom.xml" "$folder/tocsin-client-$version.pom"
