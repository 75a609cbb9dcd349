package io.sentinelha.proxy.session;

import java.util.List;

/**
 * What clients must have in common to share a server connection.
 *
 * @param credentials the arguments of AUTH; empty for the default user
 * @param selection the arguments of SELECT; empty for the first database
 */
public record SharedLogin(List<String> credentials, boolean isResp3, List<String> selection) {
  @Override
  public String toString() {
    return "a shared login"; // The credentials must never be logged.
  }
}
