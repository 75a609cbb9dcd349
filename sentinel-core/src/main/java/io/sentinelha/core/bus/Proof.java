package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.Hmac;
import io.sentinelha.core.cluster.Secret;
import java.nio.charset.StandardCharsets;
import javax.crypto.Mac;

/**
 * What the two ends of one connection can work out if both know the secret, and nobody else can:
 * HMACs by the secret over the greeting (version, cluster, both names, the caller's nonce) and the
 * listener's nonce. The secret itself is never sent, and nothing of one connection helps in
 * another.
 *
 * <p>The caller shows its proof first: who only connects learns nothing to try secrets on.
 */
final class Proof {

  private final Mac secret;
  private final byte[] greeting;
  private final byte[] nonce;

  /**
   * The proofs of a connection.
   *
   * @param greeting as it was sent
   * @param nonce the listener's
   */
  Proof(Secret secret, byte[] greeting, byte[] nonce) {
    this.secret = Hmac.by(secret.bytes());
    this.greeting = greeting;
    this.nonce = nonce;
  }

  /** What the caller shows. */
  byte[] ofCaller() {
    return by("caller");
  }

  /** What the listener shows with its verdict. */
  byte[] ofListener(byte[] verdict) {
    return by("listener", verdict);
  }

  /** For frames from the caller to the listener. */
  Seal fromCaller() {
    return new Seal(by("from caller"));
  }

  /** For frames from the listener to the caller. */
  Seal fromListener() {
    return new Seal(by("from listener"));
  }

  private byte[] by(String purpose, byte... more) {
    secret.update(purpose.getBytes(StandardCharsets.US_ASCII));
    secret.update((byte) 0); // No purpose is the beginning of another.
    secret.update(nonce);
    secret.update((byte) (greeting.length >> 8));
    secret.update((byte) greeting.length);
    secret.update(greeting);
    return secret.doFinal(more);
  }
}
