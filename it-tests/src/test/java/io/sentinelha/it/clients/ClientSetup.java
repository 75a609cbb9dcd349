package io.sentinelha.it.clients;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;

/**
 * The connection settings that a test passes to a client library.
 *
 * @param name the name of the master
 * @param supervisors their ports
 * @param secrets when supervisors and servers ask for passwords
 * @param encryption when everything goes over TLS
 */
record ClientSetup(
    String name,
    List<Integer> supervisors,
    ReadFrom readFrom,
    Optional<GroupSettings.Secrets> secrets,
    Optional<Encryption> encryption) {

  /**
   * The TLS settings of a client.
   *
   * @param user the ACL user on supervisors and servers
   * @param authority the CA certificate, in PEM format
   */
  record Encryption(String user, Path authority) {

    static final String PASSWORD = "changeit";

    /** Trusts only the test CA. */
    TrustManagerFactory trust() {
      try {
        TrustManagerFactory trust =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store());
        return trust;
      } catch (IOException | GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    /** Writes the CA to a PKCS12 file protected by {@link #PASSWORD}. */
    File trustStore() {
      Path file = authority.resolveSibling("trust.p12");
      try (OutputStream out = Files.newOutputStream(file)) {
        store().store(out, PASSWORD.toCharArray());
        return file.toFile();
      } catch (IOException | GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    private KeyStore store() throws IOException, GeneralSecurityException {
      try (InputStream in = Files.newInputStream(authority)) {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
            "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
        return store;
      }
    }
  }

  /** The supervisors' host; with TLS, the name in the certificate. */
  String host() {
    return encryption.isPresent() ? "localhost" : "127.0.0.1";
  }

  /** For one supervisor, proxy or balancer, without passwords. */
  static ClientSetup of(int port, ReadFrom readFrom) {
    return new ClientSetup(
        ProcessGroup.NAME, List.of(port), readFrom, Optional.empty(), Optional.empty());
  }

  static ClientSetup of(ProcessGroup group, ReadFrom readFrom) {
    List<Integer> ports = group.supervisors().stream().map(s -> s.port).toList();
    return new ClientSetup(ProcessGroup.NAME, ports, readFrom, group.secrets(), Optional.empty());
  }
}
