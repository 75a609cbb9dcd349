package io.sentinelha.it.checker.commands;

/** How clients reach a group, and what it promises them. */
record Surroundings(TlsStyle tls, ProxyStyle proxy, Guarantee guarantee) {

  static final Surroundings NONE = new Surroundings(TlsStyle.NONE, ProxyStyle.NONE, Guarantee.NONE);

  enum TlsStyle {
    NONE,
    SERVER_ONLY,
    MUTUAL
  }

  enum ProxyStyle {
    NONE,
    PLAIN,
    /** With {@code wait-replicas 1}. */
    WAITING
  }

  enum Guarantee {
    NONE,
    LOSSLESS,
    LINEARIZABLE
  }

  boolean hasTls() {
    return tls != TlsStyle.NONE;
  }

  boolean hasProxy() {
    return proxy != ProxyStyle.NONE;
  }

  boolean isLossless() {
    return guarantee != Guarantee.NONE;
  }

  @Override
  public String toString() {
    return (hasTls() ? ", TLS " + tls : "")
        + (hasProxy() ? ", proxy " + proxy : "")
        + (isLossless() ? ", " + guarantee : "");
  }
}
