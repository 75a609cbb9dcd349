package io.sentinelha.core.config;

import io.sentinelha.core.cluster.Sha256;
import io.sentinelha.resp.ByteText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;

/**
 * The credentials of the supervisor's {@code default} ACL user.
 *
 * @param needsNoPassword whether any password, or none, is accepted
 * @param passwordHashes SHA-256 of each valid password, in lower-case hexadecimal
 */
public record DefaultUser(boolean needsNoPassword, Set<String> passwordHashes) {

  /** Accepts every client. */
  public static final DefaultUser OPEN = new DefaultUser(true, Set.of());

  public DefaultUser {
    passwordHashes = Set.copyOf(passwordHashes);
  }

  public static DefaultUser withPassword(String password) {
    return new DefaultUser(false, Set.of(hash(password)));
  }

  /** Checks a password in constant time. */
  public boolean accepts(String password) {
    byte[] given = hash(password).getBytes(StandardCharsets.US_ASCII);
    boolean known = false;
    for (String hash : passwordHashes) {
      known |= MessageDigest.isEqual(given, hash.getBytes(StandardCharsets.US_ASCII));
    }
    return known || needsNoPassword;
  }

  static String hash(String password) {
    return Sha256.hex(ByteText.toBytes(password));
  }

  /** Omits the hashes: the text may be logged, and weak passwords can be recovered from them. */
  @Override
  public String toString() {
    return "DefaultUser[needsNoPassword="
        + needsNoPassword
        + ", passwords="
        + passwordHashes.size()
        + "]";
  }
}
