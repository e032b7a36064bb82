#!/bin/sh
# Writes a class data archive, with which Java starts faster: run.jsa halves the start time of "tocsin run", commands.jsa
# saves 0.1 s per short command. Java ignores an archive that was made for another path, jar or Java version.
# usage: archive-classes.sh JAVA JAR RULES run|commands FOLDER
set -eu
java=$1 jar=$2 rules=$3 name=$4 folder=$5
case $name in
  run) training=io.tocsin.CdsTrainingRun ;;
  commands) training=io.tocsin.CdsTrainingCommands ;;
esac
# each archive gets its name when it is complete, as Tocsin and its commands may start meanwhile
new=$folder/.$name-$$.jsa
trap 'rm -f "$new"' EXIT
trap 'exit 1' HUP TERM

# if memory is too short for both, Linux is to end this Java rather than the Tocsin that runs beside it
{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || :

# the bundled runtime comes without the archive of Java's own classes, on which the others build
runtime=$(dirname "$jar")/../runtime
if [ -d "$runtime" ] && [ ! -e "$runtime/lib/server/classes.jsa" ]; then
  "$java" -Xshare:dump -XX:SharedArchiveFile="$new"
  mv -f "$new" "$runtime/lib/server/classes.jsa"
fi

"$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ArchiveClassesAtExit="$new" -Xlog:cds=off -Xlog:cds+dynamic=off \
  -cp "$jar" "$training" "$rules"
mv -f "$new" "$folder/$name.jsa"
