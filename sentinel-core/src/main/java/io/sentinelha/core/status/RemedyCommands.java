package io.sentinelha.core.status;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.ShellCommand.Variable;

/** Builds the shell commands in remedies for one master's group, with names and addresses. */
public record RemedyCommands(String name, Credentials nodeLogin, Observations observed) {

  /** The password of the data nodes. */
  public static final Variable PASSWORD = new Variable("", "MASTER_PASSWORD");

  /** The password with which replicas log in. */
  public static final Variable REPLICATION_PASSWORD = new Variable("", "REPLICATION_PASSWORD");

  /** Quotes an argument for a POSIX shell, if necessary. */
  public static String quote(String argument) {
    return new ShellCommand.Literal(argument).typed();
  }

  /** The options with which {@code sentinel} and {@code redis-cli} reach an address. */
  public static String connection(Endpoint address, boolean usesTls) {
    return "-h " + quote(address.host()) + " -p " + address.port() + (usesTls ? " --tls" : "");
  }

  /** {@code sentinel SUBCOMMAND MASTER ARGUMENT...}; the subcommand may include flags. */
  public ShellCommand sentinel(String subcommand, String... arguments) {
    return start(subcommand).with(arguments).withConnection(observed.connection());
  }

  private ShellCommand start(String subcommand) {
    return ShellCommand.of("sentinel").with(subcommand.split(" ", -1)).with(nameArgument(name));
  }

  /** A master's name as an argument. Some names alone would be taken for an option or a file. */
  public static String nameArgument(String name) {
    return name.startsWith("-") || name.startsWith("@") ? "--master=" + name : name;
  }

  /** Makes all supervisors forget a replica or a supervisor. */
  public ShellCommand remove(String subcommand, Endpoint member) {
    return observed.isRedisSentinel()
        ? sentinel("reset --all")
        : sentinel(subcommand, member.toString());
  }

  /** Makes a node the master, and erases what only the others have. */
  public ShellCommand keep(Endpoint node) {
    return sentinel("failover", "--keep", node.toString());
  }

  /** Changes a setting of this master on all its supervisors. */
  public ShellCommand set(String setting, Object value) {
    return sentinel("set --all", setting, value.toString());
  }

  /** Gives all supervisors the password in MASTER_PASSWORD. */
  public ShellCommand setPassword() {
    return start("set --all")
        .with("auth-pass")
        .with(PASSWORD)
        .withConnection(observed.connection());
  }

  /** Sends a command to a data node. */
  public ShellCommand redis(Endpoint node, String... arguments) {
    // Only the operator's profile has the certificates and a user with enough permissions.
    if (observed.nodesUseTls() || nodeLogin.user().isPresent()) {
      return sentinel("call", "--node", node.toString()).with("--").with(arguments).sentTo(node);
    }
    ShellCommand line = ShellCommand.of();
    if (nodeLogin.password().isPresent()) {
      // The operator's own REDISCLI_AUTH is the supervisors' password, so it is overridden.
      line = line.with(new Variable("REDISCLI_AUTH=", PASSWORD.name()));
    }
    return line.with("redis-cli", "-h", node.host(), "-p", Integer.toString(node.port()))
        .with(arguments)
        .sentTo(node);
  }

  /** A remedy that changes a node now and, through its file, after a restart. */
  public static Remedy lasting(ShellCommand change) {
    return Remedy.of(
            "change the configuration file of " + change.node().orElseThrow() + ", and run: ")
        .then(change);
  }
}
