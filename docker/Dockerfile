# syntax=docker/dockerfile:1
# Build from the project's folder:  mvn -B package -Prelease -DskipTests && docker build -f docker/Dockerfile -t tocsin .
# The reason of what is not obvious stands in docker/README.md.

FROM debian:12-slim AS build
# The runtime is made here, from Debian's JDK for the processor of the image: x86-64 or ARM64.
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-17-jdk-headless
ADD target/package/tocsin.tar.gz /opt/
RUN mv /opt/tocsin-* /opt/tocsin \
 && cd /opt/tocsin \
 && sh lib/make-runtime.sh "/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)" runtime \
 && sed -i -E 's/^defaults: 2$/defaults: 1/' config/tocsin.yaml \
 && for each in run commands; do sh lib/archive-classes.sh runtime/bin/java /opt/tocsin/lib/tocsin.jar rules $each lib; done

FROM debian:12-slim
WORKDIR /opt/tocsin
COPY --from=build /opt/tocsin /opt/tocsin
COPY target/package/echo echo
RUN ln -s /opt/tocsin/tocsin /usr/local/bin/tocsin \
 && install -d -o 10001 -g 10001 /var/lib/tocsin

ENV TOCSIN_JAVA_OPTS="-XX:MaxRAMPercentage=70 -XX:-UsePerfData -Djna.tmpdir=/var/lib/tocsin"
VOLUME /var/lib/tocsin
EXPOSE 8626
USER 10001:10001
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8626 && printf 'GET /-/ready HTTP/1.0\\r\\n\\r\\n' >&3 && read -r answer <&3 && [[ $answer == *' 200 '* ]] || exit 1"]
ENTRYPOINT ["/opt/tocsin/tocsin"]
CMD ["run", "--data", "/var/lib/tocsin"]
