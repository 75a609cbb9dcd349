package io.sentinelha.resp.net;

import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Applies {@code tls-groups}. Before Java 20, the groups can be chosen only for the whole JVM, with
 * a system property.
 *
 * @see "OpenSSL: SSL_CTX_set1_groups_list(3)"
 */
final class KeyExchangeGroups {

  private static final String PROPERTY = "jdk.tls.namedGroups";
  private static final boolean PER_CONNECTION = Runtime.version().feature() >= 20;
  private static final List<String> OF_JAVA_17 =
      List.of(
          ("x25519 secp256r1 secp384r1 secp521r1 x448"
                  + " ffdhe2048 ffdhe3072 ffdhe4096 ffdhe6144 ffdhe8192")
              .split(" "));
  private static final Map<String, String> ALIASES =
      Map.of(
          "prime256v1", "secp256r1",
          "p-256", "secp256r1",
          "p-384", "secp384r1",
          "p-521", "secp521r1");

  private KeyExchangeGroups() {}

  /** Returns a context whose connections use only the listed groups; all if the list is empty. */
  static SslContext restrict(SslContext context, String list) {
    if (list.isBlank()) {
      return context;
    }
    List<String> groups = parse(list);
    if (!PER_CONNECTION) {
      String value = String.join(",", groups);
      if (!value.equalsIgnoreCase(System.getProperty(PROPERTY))) {
        throw new IllegalArgumentException(
            "tls-groups needs Java 20 or later, or SENTINEL_JAVA_OPTS=-D" + PROPERTY + "=" + value);
      }
      return context;
    }
    return new DelegatingSslContext(context) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        try {
          SSLParameters.class
              .getMethod("setNamedGroups", String[].class)
              .invoke(parameters, (Object) groups.toArray(String[]::new));
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("cannot apply tls-groups", e);
        }
        engine.setSSLParameters(parameters);
      }
    };
  }

  /** Translates an OpenSSL list into the JVM's names. */
  static List<String> parse(String list) {
    List<String> supported = supported();
    Set<String> chosen = new LinkedHashSet<>();
    for (String entry : list.strip().split("\\s*[:/]\\s*", -1)) {
      String name = entry.replaceFirst("^[-*?]+", "");
      String flags = entry.substring(0, entry.length() - name.length());
      String wanted = ALIASES.getOrDefault(name.toLowerCase(Locale.ROOT), name);
      Optional<String> group = supported.stream().filter(wanted::equalsIgnoreCase).findFirst();
      if (name.equalsIgnoreCase("DEFAULT")) {
        chosen.addAll(supported);
      } else if (flags.contains("-")) {
        group.ifPresent(chosen::remove);
      } else if (group.isPresent()) {
        chosen.add(group.get());
      } else if (!flags.contains("?")) {
        throw new IllegalArgumentException(
            "tls-groups names '%s', which this JVM lacks: choose among %s, or write ?%s to skip it"
                .formatted(name, String.join(":", supported), name));
      }
    }
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          "tls-groups leaves no group: choose among " + String.join(":", supported));
    }
    return List.copyOf(chosen);
  }

  private static List<String> supported() {
    if (!PER_CONNECTION) {
      return OF_JAVA_17;
    }
    try {
      SSLParameters defaults = SSLContext.getDefault().createSSLEngine().getSSLParameters();
      return List.of((String[]) SSLParameters.class.getMethod("getNamedGroups").invoke(defaults));
    } catch (ReflectiveOperationException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("cannot list the JVM's key exchange groups", e);
    }
  }
}
