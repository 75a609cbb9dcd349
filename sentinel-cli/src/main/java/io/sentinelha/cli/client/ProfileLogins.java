package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Credentials;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The logins and TLS files in a profile, for a command that copies them into a configuration.
 *
 * @param atServers as a command would use it: the login for supervisors if there is no other
 */
public record ProfileLogins(
    Credentials atSupervisors,
    Credentials atServers,
    Optional<Path> authority,
    Optional<Path> certificate,
    Optional<Path> key) {

  /**
   * Reads a profile.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static ProfileLogins read(Optional<Path> file) {
    Profile profile = file.map(Profile::read).orElse(Profile.NONE);
    if (profile.value("tls").equals("yes") && profile.value("cacert").isEmpty()) {
      throw new IllegalArgumentException("profile " + profile.file() + " needs a cacert line");
    }
    Access access = new Access(Connection.Encryption.NONE, profile.login(), profile.serverLogin());
    return new ProfileLogins(
        profile.login(),
        access.dataNodeLogin(),
        file(profile, "cacert"),
        file(profile, "cert"),
        file(profile, "key"));
  }

  private static Optional<Path> file(Profile profile, String name) {
    boolean isUsed = !profile.value("tls").equals("no") && !profile.value(name).isEmpty();
    return isUsed ? Optional.of(Path.of(profile.value(name))) : Optional.empty();
  }
}
