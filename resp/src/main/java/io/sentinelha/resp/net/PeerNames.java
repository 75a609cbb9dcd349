package io.sentinelha.resp.net;

import io.netty.util.NetUtil;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The names that a peer's certificate must contain, matched by OpenSSL's rules.
 *
 * @param expected the names of {@code tls-expected-peer-name}; any one is enough
 * @param verifiesHost whether, without such names, the certificate must contain the host dialled
 * @see "OpenSSL: X509_check_host(3), with X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS"
 */
public record PeerNames(List<String> expected, boolean verifiesHost) {

  /** A certificate lacks the required name. */
  public static final class MismatchException extends CertificateException {
    private static final long serialVersionUID = 1;

    MismatchException(String message) {
      super(message);
    }
  }

  private static final int MAX_NAMES_SHOWN = 5;

  /**
   * Splits the value of {@code tls-expected-peer-name}.
   *
   * @throws IllegalArgumentException if it is not a list of DNS names
   */
  public static List<String> parse(String value) {
    if (value.isEmpty()) {
      return List.of();
    }
    if (value.chars().anyMatch(c -> c != ' ' && Character.isWhitespace(c))) {
      throw new IllegalArgumentException("must separate names by spaces, not other whitespace");
    }
    if (value.isBlank()) {
      throw new IllegalArgumentException("must contain at least one name, or be empty");
    }
    List<String> names = List.of(value.strip().split(" +"));
    if (names.stream().anyMatch(name -> address(name) != null)) {
      throw new IllegalArgumentException("accepts DNS names only, not IP addresses");
    }
    return names;
  }

  /**
   * Why an outgoing connection to this host would refuse the certificate; empty if it would not.
   */
  public Optional<String> mismatch(X509Certificate certificate, String host) {
    try {
      verify(certificate, host);
      return Optional.empty();
    } catch (CertificateException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  boolean isEnabled() {
    return verifiesHost || !expected.isEmpty();
  }

  /**
   * @param host the name or address that was dialled; null for an incoming connection
   */
  void verify(X509Certificate certificate, @Nullable String host) throws CertificateException {
    if (!expected.isEmpty()) {
      require(certificate, expected, "tls-expected-peer-name");
    } else if (verifiesHost) {
      require(certificate, host == null ? List.of() : List.of(host), "tls-verify-hostnames");
    }
  }

  private static void require(X509Certificate certificate, List<String> wanted, String directive)
      throws CertificateException {
    List<String> hosts = CertificateNames.hostNames(certificate);
    List<String> addresses = CertificateNames.addresses(certificate);
    for (String name : wanted) {
      byte @Nullable [] ip = address(name);
      if (ip == null
          ? hosts.stream().anyMatch(host -> matches(normalize(host), normalize(name)))
          : addresses.stream().anyMatch(other -> Arrays.equals(address(other), ip))) {
        return;
      }
    }
    List<String> shown = new ArrayList<>();
    hosts.forEach(host -> shown.add("DNS:" + host));
    addresses.forEach(address -> shown.add("IP:" + address));
    throw new MismatchException(
        "identity mismatch: %s requires a certificate for %s, but the peer's is for %s"
            .formatted(
                directive,
                String.join(" or ", wanted),
                shown.stream()
                    .limit(MAX_NAMES_SHOWN)
                    .map(name -> name.replaceAll("[^ -~]", "?"))
                    .toList()));
  }

  private static byte @Nullable [] address(String text) {
    return NetUtil.createByteArrayFromIpAddressString(text);
  }

  private static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("(?<=.)\\.$", "");
  }

  private static boolean matches(String certified, String wanted) {
    if (wanted.startsWith(".")) { // A parent domain: any name below it, at any depth.
      return certified.length() > wanted.length() && certified.endsWith(wanted);
    }
    // A wildcard stands for exactly one label, and needs two labels after it.
    boolean isWildcard = certified.startsWith("*.") && certified.indexOf('.', 2) > 0;
    int dot = wanted.indexOf('.');
    return certified.equals(wanted)
        || (isWildcard && dot > 0 && wanted.substring(dot).equals(certified.substring(1)));
  }
}
