package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.RemedyCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The supervisors that a command tries, and the profile that applies to them.
 *
 * @param source how the profile was chosen
 */
record Destination(List<Endpoint> supervisors, Profile profile, Source source) {

  static final String VARIABLE = "SENTINEL_PROFILE";

  enum Source {
    NONE,
    OPTION,
    VARIABLE,
    DEFAULT_FILE
  }

  /**
   * A named profile always applies. The default one applies only to the supervisors that it lists,
   * so that a command for another group, or for the demo, never sends its password.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  static Destination of(
      Optional<Path> option,
      List<String> hosts,
      Optional<Integer> port,
      Map<String, String> environment) {
    Optional<Path> named = option.or(() -> variable(environment, VARIABLE).map(Path::of));
    List<Endpoint> given = SupervisorAddresses.of(hosts, port, environment);
    if (named.isPresent()) {
      Profile profile = Profile.read(named.get());
      List<Endpoint> listed = profile.supervisors(port);
      return new Destination(
          hosts.isEmpty() && !listed.isEmpty() ? listed : given,
          profile,
          option.isPresent() ? Source.OPTION : Source.VARIABLE);
    }
    Optional<Path> file = defaultFile(environment).filter(Files::exists);
    if (file.isEmpty()) {
      return new Destination(given, Profile.NONE, Source.NONE);
    }
    Profile profile = Profile.read(file.get());
    boolean namesNone =
        hosts.isEmpty()
            && port.isEmpty()
            && variable(environment, SupervisorAddresses.VARIABLE).isEmpty();
    List<Endpoint> listed = profile.supervisors(Optional.empty());
    if (listed.isEmpty()) {
      throw new IllegalArgumentException(
          "profile " + profile.file() + ": the default profile needs a 'supervisors' line");
    }
    List<Endpoint> supervisors = namesNone ? listed : given;
    return listed.containsAll(supervisors)
        ? new Destination(supervisors, profile, Source.DEFAULT_FILE)
        : new Destination(supervisors, Profile.NONE, Source.NONE);
  }

  private static Optional<Path> defaultFile(Map<String, String> environment) {
    return variable(environment, "XDG_CONFIG_HOME")
        .map(Path::of)
        .or(() -> variable(environment, "HOME").map(home -> Path.of(home, ".config")))
        .map(directory -> directory.resolve("sentinel-ha").resolve("profile"));
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  /**
   * The login at supervisors. The profile's password serves only the profile's user, and precedes
   * REDISCLI_AUTH, which may be meant for redis-cli.
   */
  Credentials login(Credentials options, Map<String, String> environment) {
    Credentials saved = profile.login();
    boolean isSavedUser =
        options.user().map(user -> user.equals(saved.user().orElse("default"))).orElse(true);
    Optional<String> savedPassword = isSavedUser ? saved.password() : Optional.empty();
    return new Credentials(options.user().or(saved::user), Optional.empty())
        .withPassword(
            options
                .password()
                .or(() -> savedPassword)
                .orElse(environment.getOrDefault("REDISCLI_AUTH", "")));
  }

  /** The login for data nodes, from the environment or else the profile. */
  Credentials serverLogin(Map<String, String> environment) {
    Credentials variables =
        Credentials.NONE
            .withUser(environment.getOrDefault("MASTER_USER", ""))
            .withPassword(environment.getOrDefault("MASTER_PASSWORD", ""));
    return variables.password().isPresent() ? variables : profile.serverLogin();
  }

  /** The option, if any, that another command needs to use this profile at that supervisor. */
  String optionFor(Endpoint supervisor) {
    return source == Source.OPTION || (source == Source.DEFAULT_FILE && !profile.lists(supervisor))
        ? " --profile " + RemedyCommands.quote(profile.file().toString())
        : "";
  }
}
