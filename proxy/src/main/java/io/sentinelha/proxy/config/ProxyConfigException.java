package io.sentinelha.proxy.config;

import java.io.Serial;

/** The configuration is invalid. The message names the place and never shows a secret. */
public final class ProxyConfigException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  public ProxyConfigException(String message) {
    super(message, null, false, false);
  }
}
