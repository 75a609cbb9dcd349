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
 * Applies {@code tls-groups}.
 *
 * @see "OpenSSL: SSL_CTX_set1_groups_list(3)"
 */
final class KeyExchangeGroups {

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
    return new DelegatingSslContext(context) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setNamedGroups(groups.toArray(String[]::new));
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
    try {
      SSLParameters defaults = SSLContext.getDefault().createSSLEngine().getSSLParameters();
      return List.of(defaults.getNamedGroups());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("cannot list the JVM's key exchange groups", e);
    }
  }
}
