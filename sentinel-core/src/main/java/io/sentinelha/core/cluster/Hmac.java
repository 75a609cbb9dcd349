package io.sentinelha.core.cluster;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Creates HMAC-SHA256 instances. */
public final class Hmac {

  public static final int LENGTH = 32;

  private static final String NAME = "HmacSHA256";

  private Hmac() {}

  /** The key must not be empty. */
  public static Mac withKey(byte[] key) {
    try {
      Mac mac = Mac.getInstance(NAME);
      mac.init(new SecretKeySpec(key, NAME));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no " + NAME, e);
    }
  }
}
