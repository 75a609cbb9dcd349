package io.sentinelha.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** A certificate with its key and PEM files, which can issue others. Needs no external program. */
public final class TestAuthority {

  // DER tags, and fixed elements of RFC 5280.
  private static final int SEQUENCE = 0x30;
  private static final byte[] VERSION_AND_SERIAL = hex("a003020102020101");
  private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");

  private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");
  private static final Instant END = Instant.parse("9999-12-31T23:59:59Z");

  /**
   * The content of a certificate.
   *
   * @param subject its CN, and the base name of its files
   * @param names such as {@code DNS:a.example}, {@code IP:127.0.0.1} or {@code URI:x:y}
   */
  public record Request(
      String subject,
      TestKey key,
      Instant begin,
      Instant end,
      List<TestExtension> extensions,
      List<String> names) {

    /** A CA with a P-256 key that does not expire. */
    public static Request of(String subject, String... names) {
      return new Request(
          subject, TestKey.P256, BEGIN, END, List.of(TestExtension.AUTHORITY), List.of(names));
    }

    public Request withKey(TestKey type) {
      return new Request(subject, type, begin, end, extensions, names);
    }

    public Request validBetween(Instant first, Instant last) {
      return new Request(subject, key, first, last, extensions, names);
    }

    /** Replaces the extensions. */
    public Request with(TestExtension... others) {
      return new Request(subject, key, begin, end, List.of(others), names);
    }
  }

  private final Path directory;
  private final String name;
  private final TestKey type;
  private final KeyPair keys;
  private final X509Certificate certificate;

  /** Without an issuer, the certificate is self-signed. */
  private TestAuthority(
      Path directory, Request request, KeyPair keys, Optional<TestAuthority> issuer)
      throws IOException, GeneralSecurityException {
    this.directory = directory;
    this.name = request.subject();
    this.type = request.key();
    this.keys = keys;
    this.certificate = issuer.orElse(this).sign(request, keys.getPublic());
    Files.writeString(certificateFile(), pem("CERTIFICATE", certificate.getEncoded()));
    Files.writeString(keyFile(), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  /** Creates a self-signed certificate. The name is its CN and the base name of its files. */
  public static TestAuthority root(Path directory, String name, String... alternativeNames)
      throws IOException, GeneralSecurityException {
    return root(directory, Request.of(name, alternativeNames));
  }

  public static TestAuthority root(Path directory, Request request)
      throws IOException, GeneralSecurityException {
    return new TestAuthority(directory, request, request.key().keys(), Optional.empty());
  }

  /** Creates a self-signed certificate for 127.0.0.1. */
  public static TestAuthority loopback(Path directory, String name)
      throws IOException, GeneralSecurityException {
    return root(directory, name, "IP:127.0.0.1");
  }

  /**
   * Issues a certificate.
   *
   * @param alternativeNames such as {@code DNS:a.example}, {@code IP:127.0.0.1} or {@code URI:x:y}
   */
  public TestAuthority issue(String subject, String... alternativeNames)
      throws IOException, GeneralSecurityException {
    return issue(Request.of(subject, alternativeNames));
  }

  /** Issues a certificate that is valid in this period. */
  public TestAuthority issue(String subject, Instant begin, Instant end, String... alternativeNames)
      throws IOException, GeneralSecurityException {
    return issue(Request.of(subject, alternativeNames).validBetween(begin, end));
  }

  public TestAuthority issue(Request request) throws IOException, GeneralSecurityException {
    return new TestAuthority(directory, request, request.key().keys(), Optional.of(this));
  }

  /** Issues another certificate for the key of an earlier one. */
  public TestAuthority renew(TestAuthority earlier, Request request)
      throws IOException, GeneralSecurityException {
    return new TestAuthority(
        directory, request.withKey(earlier.type), earlier.keys, Optional.of(this));
  }

  public X509Certificate certificate() {
    return certificate;
  }

  public Path certificateFile() {
    return directory.resolve(name + ".crt");
  }

  public Path keyFile() {
    return directory.resolve(name + ".key");
  }

  /** A context that presents only this certificate, and trusts only the given one. */
  public SSLContext context(TestAuthority trusted) throws IOException, GeneralSecurityException {
    char[] password = "test".toCharArray();
    KeyStore own = emptyStore();
    own.setKeyEntry(name, keys.getPrivate(), password, new X509Certificate[] {certificate});
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
    keyManagers.init(own, password);
    KeyStore roots = emptyStore();
    roots.setCertificateEntry(trusted.name, trusted.certificate);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(roots);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private X509Certificate sign(Request request, PublicKey certified)
      throws IOException, GeneralSecurityException {
    ByteArrayOutputStream names = new ByteArrayOutputStream();
    for (String entry : request.names()) {
      String value = entry.substring(entry.indexOf(':') + 1);
      names.writeBytes(
          entry.startsWith("IP:")
              ? der(0x87, InetAddress.getByName(value).getAddress())
              : der(entry.startsWith("DNS:") ? 0x82 : 0x86, value.getBytes(UTF_8)));
    }
    ByteArrayOutputStream extensions = new ByteArrayOutputStream();
    request.extensions().forEach(extension -> extensions.writeBytes(extension.encoded()));
    if (names.size() > 0) {
      extensions.writeBytes(
          der(SEQUENCE, ALTERNATIVE_NAMES, der(0x04, der(SEQUENCE, names.toByteArray()))));
    }
    byte[] signed =
        der(
            SEQUENCE,
            VERSION_AND_SERIAL,
            type.signatureIdentifier(),
            new X500Principal("CN=" + name).getEncoded(),
            der(SEQUENCE, time(request.begin()), time(request.end())),
            new X500Principal("CN=" + request.subject()).getEncoded(),
            certified.getEncoded(),
            extensions.size() == 0
                ? new byte[0]
                : der(0xa3, der(SEQUENCE, extensions.toByteArray())));
    byte[] signature = der(0x03, new byte[1], type.sign(keys.getPrivate(), signed));
    byte[] all = der(SEQUENCE, signed, type.signatureIdentifier(), signature);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(all));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** RFC 5280 wants two digits for the years before 2050. */
  private static byte[] time(Instant at) {
    String digits = at.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:T]", "");
    boolean isShort = digits.compareTo("2050") < 0;
    return der(isShort ? 0x17 : 0x18, digits.substring(isShort ? 2 : 0).getBytes(UTF_8));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  private static String pem(String kind, byte[] content) {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
  }
}
