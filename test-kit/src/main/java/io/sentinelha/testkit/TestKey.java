package io.sentinelha.testkit;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** The type of a {@link TestAuthority}'s key, and the algorithm with which it signs. */
public enum TestKey {
  RSA("RSA", 2048, "SHA256withRSA", "300d06092a864886f70d01010b0500"),
  RSA_SIGNING_MD5("RSA", 2048, "MD5withRSA", "300d06092a864886f70d0101040500"),
  RSA_SIGNING_SHA3("RSA", 2048, "SHA3-256withRSA", "300d060960864801650304030e0500"),
  RSA_SIGNING_PSS("RSA", 2048, "RSASSA-PSS", TestKey.PSS_SHA256),
  RSA_PSS("RSASSA-PSS", 2048, "RSASSA-PSS", TestKey.PSS_SHA256),
  P256("EC", 256, "SHA256withECDSA", "300a06082a8648ce3d040302"),
  P384("EC", 384, "SHA384withECDSA", "300a06082a8648ce3d040303"),
  P521("EC", 521, "SHA512withECDSA", "300a06082a8648ce3d040304"),
  ED25519("Ed25519", 255, "Ed25519", "300506032b6570"),
  ED448("Ed448", 448, "Ed448", "300506032b6571");

  private static final String PSS_SHA256 =
      "304106092a864886f70d01010a3034a00f300d06096086480165030402010500a11c301a06092a864886f70d"
          + "010108300d06096086480165030402010500a203020120";

  /** One for each algorithm, because generating an RSA key takes a second. */
  private static final Map<String, KeyPair> RSA_KEYS = new HashMap<>();

  private final String algorithm;
  private final int bits;
  private final String signature;
  private final String identifier;

  TestKey(String algorithm, int bits, String signature, String identifier) {
    this.algorithm = algorithm;
    this.bits = bits;
    this.signature = signature;
    this.identifier = identifier;
  }

  KeyPair keys() throws GeneralSecurityException {
    if (!algorithm.startsWith("RSA")) {
      return generate();
    }
    synchronized (RSA_KEYS) {
      KeyPair keys = RSA_KEYS.get(algorithm);
      if (keys == null) {
        keys = generate();
        RSA_KEYS.put(algorithm, keys);
      }
      return keys;
    }
  }

  private KeyPair generate() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  /** The DER AlgorithmIdentifier of its signatures. */
  byte[] signatureIdentifier() {
    return HexFormat.of().parseHex(identifier);
  }

  byte[] sign(PrivateKey key, byte[] data) throws GeneralSecurityException {
    Signature signer = Signature.getInstance(signature);
    if (identifier.equals(PSS_SHA256)) {
      signer.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
    }
    signer.initSign(key);
    signer.update(data);
    return signer.sign();
  }
}
