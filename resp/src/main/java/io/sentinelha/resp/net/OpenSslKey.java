package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Reads private key formats that OpenSSL accepts and Netty does not: PKCS #1 and SEC 1, encrypted
 * or not, and PKCS #8 of any algorithm. The algorithm is taken from the certificate.
 *
 * @see "RFC 5208, 5; OpenSSL: PEM_read_bio_PrivateKey(3), PEM ENCRYPTION FORMAT"
 */
final class OpenSslKey {

  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN (RSA |EC )?PRIVATE KEY-----\\s*"
              + "(?:Proc-Type: 4,ENCRYPTED\\s*DEK-Info: ([A-Z0-9-]+),((?:\\p{XDigit}{16}){1,2}))?"
              + "([A-Za-z0-9+/=\\s]+)-----END");
  private static final Pattern AES = Pattern.compile("AES-(128|192|256)-CBC");
  private static final byte[] VERSION_0 = {0x02, 1, 0};
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final int LONG_FORM = 0x80;
  private static final int SALT_BYTES = 8;
  private static final int TRIPLE_DES_BYTES = 24;

  private OpenSslKey() {}

  /** Returns the first such key in the PEM text, if any. */
  static Optional<PrivateKey> read(String pem, PublicKey certified, @Nullable String password)
      throws GeneralSecurityException {
    Matcher block = BLOCK.matcher(pem);
    if (!block.find()) {
      return Optional.empty();
    }
    byte[] key = Base64.getMimeDecoder().decode(block.group(4));
    if (block.group(2) != null && password != null) {
      key = decrypted(key, block.group(2), HexFormat.of().parseHex(block.group(3)), password);
    }
    if (block.group(1) != null) {
      key = element(SEQUENCE, VERSION_0, algorithmOf(certified), element(OCTET_STRING, key));
    }
    KeyFactory factory = KeyFactory.getInstance(certified.getAlgorithm());
    return Optional.of(factory.generatePrivate(new PKCS8EncodedKeySpec(key)));
  }

  private static byte[] decrypted(byte[] key, String name, byte[] iv, String password)
      throws GeneralSecurityException {
    Matcher aes = AES.matcher(name);
    boolean isAes = aes.matches();
    if (!isAes && !name.equals("DES-EDE3-CBC")) {
      throw new InvalidKeyException("the key is encrypted with " + name + ": use AES");
    }
    int length = isAes ? Integer.parseInt(aes.group(1)) / Byte.SIZE : TRIPLE_DES_BYTES;
    ByteArrayOutputStream secret = new ByteArrayOutputStream();
    MessageDigest md5 = MessageDigest.getInstance("MD5");
    for (byte[] last = {}; secret.size() < length; secret.writeBytes(last)) {
      md5.update(last);
      md5.update(password.getBytes(UTF_8));
      last = md5.digest(Arrays.copyOf(iv, SALT_BYTES));
    }
    String algorithm = isAes ? "AES" : "DESede";
    Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(secret.toByteArray(), 0, length, algorithm),
        new IvParameterSpec(iv));
    return cipher.doFinal(key);
  }

  /** The DER AlgorithmIdentifier of a public key. Its length fits in one byte. */
  private static byte[] algorithmOf(PublicKey key) {
    byte[] all = key.getEncoded();
    int from = 2 + ((all[1] & LONG_FORM) == 0 ? 0 : all[1] & (LONG_FORM - 1));
    return Arrays.copyOfRange(all, from, from + 2 + all[from + 1]);
  }

  /** Encodes a DER element. */
  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int digits = (BigInteger.valueOf(length).bitLength() + Byte.SIZE - 1) / Byte.SIZE;
    if (length >= LONG_FORM) {
      out.write(LONG_FORM | digits);
    }
    for (int i = Math.max(0, digits - 1); i >= 0; i--) {
      out.write(length >> (Byte.SIZE * i));
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
