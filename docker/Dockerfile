# syntax=docker/dockerfile:1
# Build from the project's folder:  mvn -B package -Prelease -DskipTests && docker build -f docker/Dockerfile -t tocsin .
#
# The image holds the release archive and a Java runtime. Compilers and sources stay in the first stage, as Drools brings its own
# compiler for rules. The base image is named by tag, so that a rebuild gets its fixes. For repeatable builds, pin it by digest.

FROM debian:13-slim AS build
# The runtime is made here, from Debian's JDK for the processor of the image: x86-64 or ARM64.
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless
ADD target/package/tocsin.tar.gz /opt/
# A release has no compiled rules, as it must be reproducible. Without them in the jar, every new container would compile them.
# The class archives halve the time of a start. They are valid only for this path, this runtime and this time of the jar.
# That time is a whole second, because a copy to another stage may round it.
RUN mv /opt/tocsin-* /opt/tocsin \
 && cd /opt/tocsin \
 && sh lib/make-runtime.sh "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)" runtime \
 && mkdir -p /tmp/compiled/io/tocsin/evaluate/engine \
 && runtime/bin/java -XX:TieredStopAtLevel=1 -cp lib/tocsin.jar io.tocsin.evaluate.engine.ShippedRuleModule rules /tmp/compiled \
 && jar --update --file lib/tocsin.jar -C /tmp/compiled io \
 && touch -d "@$(date +%s)" lib/tocsin.jar \
 && for each in run rules commands; do sh lib/archive-classes.sh runtime/bin/java /opt/tocsin/lib/tocsin.jar rules $each lib; done

FROM debian:13-slim
WORKDIR /opt/tocsin
# Rules are code, so root owns them and the process cannot write them.
COPY --from=build /opt/tocsin /opt/tocsin
COPY target/package/echo echo
# The link is for "docker exec NAME tocsin status". A new volume inherits the owner of the folder that it covers.
RUN ln -s /opt/tocsin/tocsin /usr/local/bin/tocsin \
 && install -d -m 700 -o 10001 -g 10001 /var/lib/tocsin

# Java's default heap is only a quarter of the memory limit. The other 30 % are for classes, threads and network buffers.
# No performance file is written, as the image has no tools that read it. JNA, which reads the figures of processes for snapshots,
# briefly unpacks a library, and /tmp may forbid running it.
ENV TOCSIN_JAVA_OPTS="-XX:MaxRAMPercentage=70 -XX:-UsePerfData -Djna.tmpdir=/var/lib/tocsin"
# With this, "tocsin expose" prints the steps for a container, among them a health check that knows TLS.
ENV TOCSIN_IMAGE=true
VOLUME /var/lib/tocsin
# 5701 (Hazelcast) and 5702 (the event bus) are not exposed, because only members and joined applications need them.
EXPOSE 8626
# The id is numeric for Kubernetes' runAsNonRoot, and above those that hosts give their users.
USER 10001:10001
# On this signal a member hands over its clusters and writes what is pending. The launcher ends in exec, so Java receives it.
STOPSIGNAL SIGTERM
# The image has no curl, and starting Java every five seconds would cost too much. A member is ready when it has joined, reaches its
# store and has rules. Do not restart on this check, or an outage of the database would restart every member. With a twentieth of
# a core, a start takes many minutes and a response many seconds. The start period ends with the first success.
HEALTHCHECK --interval=5s --timeout=30s --start-period=30m --retries=3 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8626 && printf 'GET /-/ready HTTP/1.0\\r\\n\\r\\n' >&3 && read -r answer <&3 && [[ $answer == *' 200 '* ]] || exit 1"]
# These two are apart so that "docker run tocsin check" runs another command.
ENTRYPOINT ["/opt/tocsin/tocsin"]
CMD ["run", "--data", "/var/lib/tocsin"]
