package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * The user and password with which the supervisor authenticates to a node or a peer.
 *
 * @param user empty for the default user
 * @param password empty for no authentication
 */
public record Credentials(Optional<String> user, Optional<String> password) {

  public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());

  /** An empty string removes the user. */
  public Credentials withUser(String text) {
    return new Credentials(unlessEmpty(text), password);
  }

  /** An empty string removes the password. */
  public Credentials withPassword(String text) {
    return new Credentials(user, unlessEmpty(text));
  }

  private static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** Omits the password, because the result may be logged. */
  @Override
  public String toString() {
    return "Credentials[user="
        + user.orElse("default")
        + ", password="
        + (password.isPresent() ? "set" : "none")
        + "]";
  }
}
