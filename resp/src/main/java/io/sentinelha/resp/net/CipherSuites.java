package io.sentinelha.resp.net;

import io.netty.handler.ssl.CipherSuiteConverter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;

/**
 * Translates OpenSSL cipher lists into the cipher suites that the JVM enables by default. As in
 * OpenSSL, an entry that matches no suite is ignored.
 */
final class CipherSuites {

  /** Maps OpenSSL's group keywords to Java suite names. Both are regular expressions. */
  private static final Map<String, String> GROUPS =
      Map.ofEntries(
          Map.entry("ALL|DEFAULT|HIGH", ".*"),
          Map.entry("ECDH|k?(ECDHE|EECDH)", "TLS_ECDHE_.*"),
          Map.entry("DH|k?(DHE|EDH)", "TLS_DHE_.*"),
          Map.entry("k?RSA", "TLS_RSA_.*"),
          Map.entry("aRSA", ".*_RSA_.*"),
          Map.entry("a?ECDSA", ".*_ECDSA_.*"),
          Map.entry("a?DSS", ".*_DSS_.*"),
          Map.entry("AES", ".*_AES_.*"),
          Map.entry("AES128", ".*_AES_128_.*"),
          Map.entry("AES256", ".*_AES_256_.*"),
          Map.entry("AESGCM", ".*_GCM_.*"),
          Map.entry("CBC", ".*_CBC_.*"),
          Map.entry("CHACHA20", ".*_CHACHA20_.*"),
          Map.entry("SHA1?", ".*_SHA"),
          Map.entry("SSLv3", "TLS_(RSA|DHE)_.*_SHA"),
          Map.entry("TLSv1([.]0)?", "TLS_ECDHE_.*_SHA"),
          Map.entry("TLSv1[.]2", ".*_SHA[0-9]+"),
          Map.entry("SHA256", ".*_CBC_SHA256"),
          Map.entry("SHA384", ".*_CBC_SHA384"));

  private static final String CHACHA20 = "TLS_CHACHA20_POLY1305_SHA256";

  private CipherSuites() {}

  /** Netty's default suites, and the one of TLS 1.3 that BoringSSL always has as well. */
  static String[] byDefault(Iterable<String> none, List<String> defaults, Set<String> supported) {
    Set<String> suites = new LinkedHashSet<>(defaults);
    if (supported.contains(CHACHA20)) {
      suites.add(CHACHA20);
    }
    return suites.toArray(String[]::new);
  }

  /**
   * Returns the Java names of the selected suites, or empty if neither list is set.
   *
   * @param list for TLS 1.2
   * @param suites for TLS 1.3
   */
  static Optional<List<String>> of(String list, String suites) {
    if (list.isBlank() && suites.isBlank()) {
      return Optional.empty();
    }
    List<String> enabled =
        List.of(((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites());
    List<String> chosen =
        choose(
            "tls-ciphersuites",
            suites,
            enabled.stream().filter(name -> name.matches("TLS_(AES|CHACHA20)_.*")).toList());
    chosen.addAll(
        choose(
            "tls-ciphers",
            list,
            enabled.stream().filter(name -> name.contains("_WITH_")).toList()));
    return Optional.of(chosen);
  }

  /** As {@link #of}, without the suites that use finite-field Diffie-Hellman parameters. */
  static Optional<List<String>> withoutDhe(String list, String suites) {
    try {
      return of((list.isBlank() ? "ALL" : list) + ":!DHE", suites);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + "; DHE ciphers are disabled because tls-dh-params-file is set", e);
    }
  }

  private static List<String> choose(String directive, String list, List<String> enabled) {
    Set<String> chosen = new LinkedHashSet<>();
    Set<String> banned = new HashSet<>();
    for (String word : (list.isBlank() ? "ALL" : list).split("[:, ]+|(?=@)", -1)) {
      List<String> parts = List.of(word.replaceFirst("^[-+!]", "").split("[+]", -1));
      List<String> matching =
          enabled.stream()
              .filter(name -> parts.stream().allMatch(part -> matches(part, name)))
              .toList();
      if (word.startsWith("!")) {
        banned.addAll(matching);
      } else if (word.startsWith("-")) {
        matching.forEach(chosen::remove);
      } else if (word.startsWith("+")) {
        chosen.addAll(matching.stream().filter(chosen::remove).toList());
      } else {
        chosen.addAll(matching);
      }
    }
    chosen.removeAll(banned);
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          directive + " names no cipher that this JVM enables: add one such as " + enabled.get(0));
    }
    return new ArrayList<>(chosen);
  }

  private static boolean matches(String word, String name) {
    return word.equals(name)
        || word.equals(CipherSuiteConverter.toOpenSsl(name, false))
        || GROUPS.entrySet().stream()
            .anyMatch(group -> word.matches(group.getKey()) && name.matches(group.getValue()));
  }
}
