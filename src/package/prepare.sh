#!/usr/bin/env bash
# Writes the files of the release that are neither sources nor jars to TARGET/package.
# usage: prepare.sh JAVA_HOME TARGET VERSION TIMESTAMP MAINTAINER
set -euo pipefail
java=$1 target=$2 version=$3 timestamp=$4 maintainer=$5
out=$target/package
rm -rf "$out"
# SHA256SUMS lists every archive in the folder, so those of earlier versions are deleted
rm -f "$target"/tocsin-*.tar.gz "$target"/tocsin_*.deb "$target/SHA256SUMS"
mkdir -p "$out/lib" "$out/system"

bash src/package/client-files.sh "$target" "$version" "$target"

"$java/bin/java" src/package/PortableJar.java "$target/tocsin.jar" "$out/lib/tocsin.jar"
"$java/bin/java" src/package/PortableJar.java "$target/tocsin-bench.jar" "$out/lib/tocsin-bench.jar"

cp src/package/archive-classes.sh src/package/make-runtime.sh "$out/lib"

"$java/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$target/tocsin.jar" completion bash >"$out/system/completion"
cp src/package/tocsin.service src/package/tocsin.default src/package/tocsin.1 "$out/system"

sh src/package/make-runtime.sh "$java" "$out/runtime"

sh src/package/copy-manual.sh "$out/manual"
cp -r "$target/classes/META-INF/third-party" "$out/manual"
cp "$target/tocsin-$version.cdx.json" "$out/manual/third-party/tocsin.cdx.json"

"$java/bin/javac" -d "$out/echo" docker/Echo.java
# the user of the image must be able to read these classes, whatever the umask of this build
chmod -R a+rX "$out/echo"

mkdir -p "$out/deb/usr/share/tocsin/lib"
"$java/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$target/tocsin.jar" io.tocsin.cli.ServiceCommands \
  >"$out/deb/usr/share/tocsin/lib/service-commands"

doc=$out/deb/usr/share/doc/tocsin
mkdir -p "$doc" "$out/deb/usr/share/man/man1" "$out/deb/usr/share/bash-completion/completions"
sed 1d "$out/system/completion" >"$out/deb/usr/share/bash-completion/completions/tocsin"
gzip -9n <src/package/tocsin.1 >"$out/deb/usr/share/man/man1/tocsin.1.gz"
cp -r "$out/manual/." "$doc"
{
  sed -n '1,4p' NOTICE
  echo 'On Debian systems, the text of the licence is in /usr/share/common-licenses/Apache-2.0.'
  sed -n '5,$p' NOTICE
} >"$doc/copyright"
{
  printf 'tocsin (%s) unstable; urgency=medium\n\n  * See CHANGELOG.md.\n\n' "${version/-/\~}"
  printf ' -- %s  %s\n' "$maintainer" "$(LC_ALL=C date -u -d "$timestamp" '+%a, %d %b %Y %T +0000')"
} | gzip -9n >"$doc/changelog.gz"
