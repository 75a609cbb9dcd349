package io.sentinelha.resp.net;

import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * This process's certificate chain and private key. A mismatched key is rejected here, because the
 * JVM would accept it and then fail every handshake.
 */
public record CertificateAndKey(PrivateKey key, List<X509Certificate> chain) {

  /** Arbitrary data for a test signature. */
  private static final byte[] TEST_DATA = {1, 2, 3};

  /**
   * Reads both PEM files. The key may be in PKCS #8, PKCS #1 or SEC 1, encrypted or not.
   *
   * @throws GeneralSecurityException if a file is invalid or the key does not match
   */
  public static CertificateAndKey read(File certificate, File key, @Nullable String password)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> chain = PemReader.certificates(certificate);
    CertificateAndKey own =
        new CertificateAndKey(PemReader.key(key, chain.get(0).getPublicKey(), password), chain);
    if (!matches(own.key(), chain.get(0).getPublicKey())) {
      throw new SignatureException(
          "the key in " + key + " does not belong to the certificate in " + certificate);
    }
    return own;
  }

  private static boolean matches(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    if (key instanceof RSAKey ours && certified instanceof RSAKey theirs) {
      return ours.getModulus().equals(theirs.getModulus());
    }
    if (!key.getAlgorithm().equals(certified.getAlgorithm())) {
      return false;
    }
    Signature signature = Signature.getInstance(algorithm(key));
    signature.initSign(key);
    signature.update(TEST_DATA);
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    signature.update(TEST_DATA);
    try {
      return signature.verify(signed);
    } catch (SignatureException e) {
      return false; // Keys of different sizes produce incompatible signatures.
    }
  }

  private static String algorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "DSA" -> "SHA256withDSA";
      default -> key.getAlgorithm();
    };
  }

  /** Completes the chain from the CA certificates, as OpenSSL does. Peers have the root. */
  CertificateAndKey withIntermediates(List<X509Certificate> authorities) {
    List<X509Certificate> all = new ArrayList<>(chain);
    while (true) {
      X509Certificate last = all.getLast();
      List<X509Certificate> issuers =
          authorities.stream().filter(ca -> isIssuer(ca, last) && isValidNow(ca)).toList();
      if (issuers.isEmpty()
          || issuers.stream().anyMatch(ca -> isIssuer(ca, ca) || all.contains(ca))) {
        return new CertificateAndKey(key, all);
      }
      all.add(issuers.get(0));
    }
  }

  static boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
    if (!issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
      return false;
    }
    try {
      issued.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false; // A CA of the same name with another key.
    }
  }

  private static boolean isValidNow(X509Certificate certificate) {
    try {
      certificate.checkValidity();
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  public KeyManagerFactory keyManagers() throws IOException, GeneralSecurityException {
    return PemReader.keyManagers(this);
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return chain.get(0).getSubjectX500Principal().toString();
  }

  public X509Certificate[] certificates() {
    return chain.toArray(X509Certificate[]::new);
  }
}
