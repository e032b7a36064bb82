#!/usr/bin/env bash
# Extracts Debian packages without installing them and writes the folder to standard output: their programs are below
# it as they would be below /. Needs no root; starts no service; fetches each package once.
# usage: extract.sh FOLDER PACKAGE...
set -euo pipefail
# the programs fit the libraries of one release
release=$(. /etc/os-release && echo "$ID-${VERSION_ID:-}")-$(dpkg --print-architecture)
folder=$(mkdir -p "$1/$release" && cd "$1/$release" && pwd)
shift
exec 9>"$folder/lock"
flock 9
lists=(-o "Dir::State=$folder/state" -o "Dir::Cache=$folder/cache" -o Debug::NoLocking=1)
mkdir -p "$folder/state/lists/partial" "$folder/cache/archives/partial" "$folder/root"

missing=()
for name in "$@"; do
  [ -e "$folder/$name.done" ] || missing+=("$name")
done

# without an index, which images of containers switch off, apt takes two seconds to read its lists at each call
index=(-o "Dir::Cache::pkgcache=$folder/cache/index" -o "Dir::Cache::srcpkgcache=")
download() { (cd "$folder/cache/archives" && apt-get "$@" "${index[@]}" -qq download "${missing[@]}" >&2); }

if [ ${#missing[@]} -gt 0 ]; then
  rm -f "$folder/cache/archives/"*.deb
  # the lists of the machine may be missing or too old for what the archive has now
  download 2>/dev/null || {
    apt-get "${lists[@]}" -qq update >&2
    download "${lists[@]}"
  }
  for name in "${missing[@]}"; do
    dpkg-deb -x "$folder/cache/archives/${name}_"*.deb "$folder/root"
    touch "$folder/$name.done"
  done
fi
printf '%s\n' "$folder/root"
