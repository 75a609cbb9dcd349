package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.Hmac;
import io.sentinelha.core.cluster.Secret;
import java.nio.charset.StandardCharsets;
import javax.crypto.Mac;

/**
 * Derives the handshake proofs and frame keys of one connection: HMACs, keyed with the cluster
 * secret, over the handshake request and the listener's nonce. The secret is never sent, and no
 * value is valid on another connection.
 *
 * <p>The connecting node proves itself first, so an untrusted client gets nothing to test guessed
 * secrets against.
 */
final class HandshakeProof {

  private final Mac secret;
  private final byte[] greeting;
  private final byte[] nonce;

  /**
   * @param greeting the handshake request as it was sent
   * @param nonce the listener's
   */
  HandshakeProof(Secret secret, byte[] greeting, byte[] nonce) {
    this.secret = Hmac.withKey(secret.bytes());
    this.greeting = greeting;
    this.nonce = nonce;
  }

  byte[] ofCaller() {
    return derive("caller");
  }

  byte[] ofListener(byte[] verdict) {
    return derive("listener", verdict);
  }

  FrameMac fromCaller() {
    return new FrameMac(derive("from caller"));
  }

  FrameMac fromListener() {
    return new FrameMac(derive("from listener"));
  }

  private byte[] derive(String purpose, byte... more) {
    secret.update(purpose.getBytes(StandardCharsets.US_ASCII));
    secret.update((byte) 0); // Keeps one purpose from being a prefix of another.
    secret.update(nonce);
    secret.update((byte) (greeting.length >> 8));
    secret.update((byte) greeting.length);
    secret.update(greeting);
    return secret.doFinal(more);
  }
}
