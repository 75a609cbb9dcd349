# The supervisor, the proxy and the data server, with a JVM reduced to the modules that they need.
#
#   mvn -B package -DskipTests
#   docker build -f deploy/Dockerfile -t sentinel-ha .
#   docker run -d --name sentinel -p 26379:26379 -v sentinel-data:/data sentinel-ha
#
# A new volume starts with a sentinel.conf without masters: add them with SENTINEL MONITOR, or put
# your own file there. User 10001 must be able to write /data and the file: the supervisor saves
# its state there.
# To keep the file read-only: docker run ... sentinel-ha run /etc/sentinel.conf --state-dir /data
#
# BUILD_BASE  any image with a JDK, 25 or later, and bash
# BASE        the base image. On scratch, the C library and bash are copied from BUILD_BASE. If your
#             scripts need more, use a distribution with bash and an equally recent C library.
ARG BUILD_BASE=eclipse-temurin:25-jdk
ARG BASE=scratch

FROM ${BUILD_BASE} AS build
ARG BASE
COPY . /src
COPY deploy/image.conf /data/sentinel.conf
RUN /src/deploy/scripts/make-tree /opt/sentinel run server && mkdir /base \
 && if [ "$BASE" = scratch ]; then /src/deploy/scripts/make-base /base /opt/sentinel; fi

FROM ${BASE}
LABEL org.opencontainers.image.title="Sentinel HA" \
      org.opencontainers.image.description="Keeps a Redis or Valkey master available" \
      org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /base /
COPY --from=build /opt/sentinel /opt/sentinel
COPY --from=build --chown=10001:10001 /data /data
ENV PATH=/opt/sentinel/bin:/usr/local/bin:/usr/bin:/bin HOME=/data
# Numeric, so that an orchestrator can verify that the user is not root.
USER 10001:10001
WORKDIR /data
VOLUME /data
# 26379 is for clients and peers. 9121 is for metrics, with "metrics-port 9121" and
# "metrics-bind 0.0.0.0".
EXPOSE 26379 9121
STOPSIGNAL SIGTERM
# NOAUTH also counts as healthy. A supervisor whose engine is stuck gives another error.
# The check uses bash, because a small container lacks the memory for a second JVM.
# For a port other than 26379: --env SENTINEL_PORT=...
HEALTHCHECK --interval=30s --timeout=10s --start-period=20s --retries=3 \
  CMD ["/bin/bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/${SENTINEL_PORT:-26379} && printf 'PING\\r\\n' >&3 && read -r -t 5 answer <&3 && [[ $answer == +PONG* || $answer == -NOAUTH* ]]"]
# The launcher execs the JVM, so the supervisor is process 1 and gets SIGTERM.
ENTRYPOINT ["/opt/sentinel/bin/sentinel"]
CMD ["run", "/data/sentinel.conf"]
