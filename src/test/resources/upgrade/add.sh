#!/usr/bin/env bash
# add.sh CHECKOUT VERSION URL: has a released version write VERSION.zip, and adds its names to names.txt.
#   CHECKOUT  the source of that version, with tocsin.jar, tocsin-bench.jar and classes in target
#   URL       an empty database, such as postgresql://postgres@127.0.0.1:5432/released
# Needs what record.sh and store.py need, and five minutes.
set -euo pipefail
checkout=$(cd "$1" && pwd) version=$2 database=$3
cd "$(dirname "$0")"
jar=$checkout/target/tocsin.jar
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
folder=$work/$version

mkdir "$folder"
cp -r "$checkout/rules" "$folder"
rm "$folder/rules/README.md"
mkdir "$folder/manual"
(cd "$checkout" && grep -rl '^```drl' README.md docs | xargs cp -r --parents -t "$folder/manual" docs/cookbook docs/examples)
./record.sh "$jar" "$folder"
./store.py "$checkout" "$folder" "$database"
jar --create --no-manifest --file "$version.zip" -C "$folder" .

# the tests have shown that the release keeps all former names, so its own replace them
java -cp "$jar" ../../java/io/tocsin/it/upgrade/PublicSurface.java "$checkout" >"$work/names.txt"
cp "$work/names.txt" names.txt
