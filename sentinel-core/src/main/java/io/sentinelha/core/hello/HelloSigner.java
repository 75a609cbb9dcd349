package io.sentinelha.core.hello;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.cluster.Hmac;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;

/** Appends and checks the MAC of a message. Not thread-safe. */
final class HelloSigner {

  /** Keeps these MACs apart from those of a cluster that has the same secret. */
  private static final byte[] PURPOSE = "sentinel-ha hello\n".getBytes(UTF_8);

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final List<Mac> keys;

  HelloSigner(HelloAuth auth) {
    keys = auth.secrets().stream().map(secret -> Hmac.withKey(secret.bytes())).toList();
  }

  String sign(SignedHello hello) {
    String text = hello.format();
    return text + new String(mac(keys.get(0), text), UTF_8);
  }

  boolean isValid(String message) {
    int end = message.lastIndexOf(':') + 1;
    String text = message.substring(0, end);
    byte[] given = message.substring(end).getBytes(UTF_8);
    return keys.stream().anyMatch(key -> MessageDigest.isEqual(mac(key, text), given));
  }

  private static byte[] mac(Mac key, String text) {
    key.update(PURPOSE);
    return BASE64.encode(key.doFinal(text.getBytes(UTF_8)));
  }
}
