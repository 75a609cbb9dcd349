package io.sentinelha.resp.net;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the names in a certificate. A field that cannot be parsed counts as absent. */
public final class CertificateNames {

  // The tags of GeneralName in RFC 5280.
  private static final int DNS = 2;
  private static final int URI = 6;
  private static final int IP = 7;

  private CertificateNames() {}

  /** The DNS entries, or the common names if there are none. */
  static List<String> hostNames(X509Certificate certificate) {
    List<String> names = alternativeNames(certificate, DNS);
    return names.isEmpty() ? commonNames(certificate) : names;
  }

  static List<String> addresses(X509Certificate certificate) {
    return alternativeNames(certificate, IP);
  }

  /**
   * The ACL users that a client certificate names, in order of preference.
   *
   * @param field the value of {@code tls-auth-clients-user}
   */
  public static List<String> users(X509Certificate certificate, String field) {
    return switch (field) {
      case "CN" -> commonNames(certificate).stream().limit(1).toList();
      case "URI" -> alternativeNames(certificate, URI);
      default -> List.of();
    };
  }

  private static List<String> commonNames(X509Certificate certificate) {
    List<String> names = new ArrayList<>();
    try {
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        Attribute common = part.toAttributes().get("CN");
        if (common != null && common.get() instanceof String name) {
          names.add(name);
        }
      }
      return List.copyOf(names);
    } catch (NamingException e) {
      return List.of();
    }
  }

  private static List<String> alternativeNames(X509Certificate certificate, int tag) {
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      return all == null
          ? List.of()
          : all.stream()
              .filter(entry -> entry.get(0).equals(tag))
              .map(entry -> String.valueOf(entry.get(1)))
              .toList();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }
}
