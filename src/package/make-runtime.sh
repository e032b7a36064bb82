#!/bin/sh
# Writes a Java runtime with the modules that Tocsin uses, for the processor of the given JDK.
# usage: make-runtime.sh JAVA_HOME FOLDER
set -eu
java=$1 runtime=$2

# jdeps names the first line; the others are loaded by name: DNS, JMX, zip files, formats of other
# languages, encodings, thread dumps by jcmd, and the server of docker/Echo.java
modules=java.compiler,java.desktop,java.naming,java.net.http,java.scripting,java.security.jgss,java.sql,jdk.jfr,jdk.management,jdk.net,jdk.unsupported
modules=$modules,jdk.naming.dns,jdk.management.agent,jdk.zipfs,jdk.localedata,jdk.charsets,jdk.jcmd,jdk.httpserver
# debug attributes stay: jlink would strip them before or after it generates classes, which differs from build to build
"$java/bin/jlink" --add-modules "$modules" --output "$runtime" --no-header-files --no-man-pages --include-locales=en
chmod u+w -R "$runtime"
# some distributions build Java without certificates and keep those of the system apart
certificates=$java/lib/security/cacerts
if [ -s "$certificates" ]; then cp -L "$certificates" "$runtime/lib/security/cacerts"; fi
