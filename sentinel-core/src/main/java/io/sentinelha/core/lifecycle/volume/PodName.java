package io.sentinelha.core.lifecycle.volume;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a StatefulSet's pod, from which the addresses of the other pods follow. */
record PodName(String set, int ordinal, String domain, int port) {

  private static final Pattern HOST = Pattern.compile("([^.]+)-(\\d{1,3})(\\..+)");

  static Optional<PodName> parse(String host, int port) {
    Matcher parts = HOST.matcher(host);
    return parts.matches() && HostName.isName(host)
        ? Optional.of(
            new PodName(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3), port))
        : Optional.empty();
  }

  PodName sibling(int other) {
    return new PodName(set, other, domain, port);
  }

  String namespace() {
    return domain.split("\\.", -1)[1];
  }

  Endpoint address() {
    return new Endpoint(this + domain, port);
  }

  /** Also accepts the pod's bare name, and its name under a headless Service. */
  boolean isAt(Endpoint other) {
    String host = other.host();
    return other.port() == port
        && (host.equals(toString()) || (host.startsWith(this + ".") && host.endsWith(domain)));
  }

  @Override
  public String toString() {
    return set + "-" + ordinal;
  }
}
