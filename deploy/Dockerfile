# The supervisor with a Java runtime cut down to what it uses.
#
#   mvn -B package -DskipTests
#   docker build -f deploy/Dockerfile -t sentinel-ha .
#   docker run -d --name sentinel -p 26379:26379 -v sentinel-data:/data sentinel-ha
#
# A new volume begins with a sentinel.conf without masters: add them with SENTINEL MONITOR, or put
# your own file there. User 10001 must be able to write /data and the file: the supervisor writes
# what it learns back into it.
# To keep the file read-only: docker run ... sentinel-ha run /etc/sentinel.conf --state-dir /data
#
# BUILD_BASE  a JDK, 17 or later, whose C library is that of BASE
# BASE        what the result stands on: the C library, and bash for the health check
ARG BUILD_BASE=eclipse-temurin:25-jdk
ARG BASE=debian:12-slim

FROM ${BUILD_BASE} AS runtime
# What jdeps names, less what only optional parts of libraries touch (java.desktop, java.sql,
# jdk.jfr); and jdk.naming.dns, which looks supervisors up in DNS and is found at run time.
ARG MODULES=java.base,java.logging,java.management,java.naming,java.net.http,java.xml,\
jdk.management,jdk.naming.dns,jdk.unsupported
# Not to /opt/java, which official images of Java have already.
RUN jlink --add-modules "$MODULES" --strip-java-debug-attributes --no-header-files --no-man-pages \
      --output /opt/runtime \
 && mkdir -p /opt/sentinel /data \
 && printf 'port 26379\ndir /data\n' >/data/sentinel.conf
# Small and quick to start: a supervisor works little and must answer at once. The options that an
# old runtime does not know are left out there.
RUN set -e; \
    set -- -XX:+UseSerialGC -Xmn16m -XX:TieredStopAtLevel=1 -Xss512k -XX:+ExitOnOutOfMemoryError \
      -XX:-UsePerfData -Xshare:auto -Duser.home=/data; \
    for option in --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
      -XX:+UseCompactObjectHeaders; do \
      if /opt/runtime/bin/java "$option" --version >/dev/null 2>&1; then set -- "$@" "$option"; fi; \
    done; \
    echo "$*" >/opt/sentinel/java.options; \
    /opt/runtime/bin/java @/opt/sentinel/java.options -Xshare:dump

FROM ${BASE}
COPY --from=runtime /opt/runtime /opt/java
COPY --from=runtime /opt/sentinel /opt/sentinel
COPY --from=runtime --chown=10001:10001 /data /data
COPY sentinel-cli/target/sentinel.jar /opt/sentinel/sentinel.jar
# By number, so that an orchestrator can see that it is not root.
USER 10001:10001
WORKDIR /data
VOLUME /data
# Clients and the other supervisors; and metrics, when the configuration has "metrics-port 9121" and
# "metrics-bind 0.0.0.0".
EXPOSE 26379 9121
STOPSIGNAL SIGTERM
# Whoever answers is well, also if he wants a password. Without a second Java runtime, for which a
# small container has no room. Another port than 26379: --env SENTINEL_PORT=...
HEALTHCHECK --interval=30s --timeout=10s --start-period=20s --retries=3 \
  CMD ["/bin/bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/${SENTINEL_PORT:-26379} && printf 'PING\\r\\n' >&3 && read -r -t 5 answer <&3 && [[ $answer == +PONG* || $answer == -NOAUTH* ]]"]
# No shell between: the supervisor is process 1 and gets SIGTERM itself.
ENTRYPOINT ["/opt/java/bin/java", "@/opt/sentinel/java.options", "-cp", "/opt/sentinel/sentinel.jar", "io.sentinelha.cli.Main"]
CMD ["run", "/data/sentinel.conf"]
