package io.sentinelha.resp.net;

import io.netty.handler.ssl.OpenSslSessionTicketKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Applies {@code tls-session-cache-timeout} to BoringSSL's session tickets, which in TLS 1.3 would
 * last two days. A key encrypts tickets for half of the timeout, and is dropped after all of it.
 */
final class TicketKeys {

  private record Key(OpenSslSessionTicketKey secret, long createdNanos) {}

  private final SecureRandom random = new SecureRandom();
  private final ArrayDeque<Key> newestFirst = new ArrayDeque<>();
  private final long timeoutNanos;
  private final Consumer<OpenSslSessionTicketKey[]> install;

  /**
   * @param install takes the keys that decrypt tickets; the first one also encrypts them
   */
  TicketKeys(Duration timeout, Consumer<OpenSslSessionTicketKey[]> install) {
    this.timeoutNanos = timeout.toNanos();
    this.install = install;
  }

  /** Call before each handshake. */
  synchronized void rotate(long nowNanos) {
    boolean changed = newestFirst.removeIf(key -> nowNanos - key.createdNanos() >= timeoutNanos);
    Key newest = newestFirst.peekFirst();
    if (newest == null || nowNanos - newest.createdNanos() >= timeoutNanos / 2) {
      var secret =
          new OpenSslSessionTicketKey(
              randomBytes(OpenSslSessionTicketKey.NAME_SIZE),
              randomBytes(OpenSslSessionTicketKey.HMAC_KEY_SIZE),
              randomBytes(OpenSslSessionTicketKey.AES_KEY_SIZE));
      newestFirst.addFirst(new Key(secret, nowNanos));
      changed = true;
    }
    if (changed) {
      install.accept(newestFirst.stream().map(Key::secret).toArray(OpenSslSessionTicketKey[]::new));
    }
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
