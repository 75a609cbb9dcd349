package io.sentinelha.proxy.session;

/** Why a server connection has ended. */
public enum LinkLoss {
  /** The server closed it and is healthy in its role: CLIENT KILL, a timeout or a limit. */
  DISMISSED,
  /** The server has changed its role, or the session leaves it in an orderly way. */
  SWITCH,
  /** The server closed it and is gone. */
  CRASH,
  /** The proxy gave it up, because the server is silent or has been replaced. */
  GIVEN_UP
}
