package io.sentinelha.testkit;

import java.util.HexFormat;

/** An extension of RFC 5280 that a {@link TestAuthority} can put into a certificate. */
public enum TestExtension {
  AUTHORITY("300f0603551d130101ff040530030101ff"),
  /** A CA with a path length of 0. */
  LAST_AUTHORITY("30120603551d130101ff040830060101ff020100"),
  SERVERS_ONLY("30130603551d25040c300a06082b06010505070301"),
  CLIENTS_ONLY("30130603551d25040c300a06082b06010505070302"),
  SIGNS_DATA_ONLY("300e0603551d0f0101ff040403020780"),
  SIGNS_CERTIFICATES_ONLY("300e0603551d0f0101ff040403020204"),
  ENCRYPTS_KEYS_ONLY("300e0603551d0f0101ff040403020520"),
  /** A name constraint that permits only DNS names below {@code test}. */
  TEST_DOMAIN_ONLY("30160603551d1e0101ff040c300aa0083006820474657374"),
  UNKNOWN_AND_CRITICAL("300c06032a03040101ff04020500");

  private final String der;

  TestExtension(String der) {
    this.der = der;
  }

  byte[] encoded() {
    return HexFormat.of().parseHex(der);
  }
}
