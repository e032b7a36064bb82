#!/bin/sh
# Writes an archive of loaded and linked classes (an AOT cache), with which Java starts faster, or tests whether the one beside the jar
# fits. Java loads all classes of an archive, so there are three: for "tocsin run", for commands that load rules, and for the others.
# usage: archive-classes.sh JAVA JAR RULES run|rules|commands FOLDER
#        archive-classes.sh --fits JAVA JAR run|rules|commands
set -eu

# Prints what an archive holds and what it was made for. Java cannot be left to check that. It crashes on a damaged archive. In a copied
# folder it names the original jar as the source of classes, and up to 25.0.3 it runs the archived classes of a jar that was replaced.
stamp() {
  real=$(readlink -f "$(command -v "$java")" 2>/dev/null || echo "$java")
  cksum <"$1"
  echo "$jar"
  wc -c <"$jar"
  date -r "$jar" +%s
  cat "${real%/*}/../release" 2>/dev/null || "$java" -version 2>&1
}

if [ "$1" = --fits ]; then
  java=$2 jar=$3 archive=${3%/*}/$4.aot
  [ -r "$archive" ] && [ -r "$archive.stamp" ] && stamp "$archive" | cmp -s - "$archive.stamp"
  exit
fi

java=$1 jar=$2 rules=$3 name=$4 folder=$5
case $name in
  run) training=io.tocsin.CdsTrainingRun ;;
  rules | commands) training=io.tocsin.CdsTrainingCommands ;;
esac
# each archive gets its name when it is complete, as Tocsin and its commands may start meanwhile
new=$folder/.$name-$$.aot
trap 'rm -f "$new" "$new.classes" "$new.stamp"' EXIT
trap 'exit 1' HUP TERM

# if memory is too short for both, Linux is to end this Java rather than the Tocsin that runs beside it
{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || :

# The headers of objects must be those of the launcher. The archive gets no machine code, which another processor may not have the
# instructions for. It gets no profiles either, with which a site takes a seventh more CPU all day. The two steps are apart so that one Java takes
# memory at a time.
flags='-XX:+UseCompactObjectHeaders -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
# shellcheck disable=SC2086
set -- "$java" $flags --sun-misc-unsafe-memory-access=allow -Xlog:aot=off -XX:AOTConfiguration="$new.classes" -cp "$jar"
"$@" -XX:AOTMode=record -XX:-AOTRecordTraining "$training" "$rules" "$name"
"$@" -XX:AOTMode=create -XX:AOTCache="$new"
stamp "$new" >"$new.stamp"
mv -f "$new" "$folder/$name.aot"
mv -f "$new.stamp" "$folder/$name.aot.stamp"
