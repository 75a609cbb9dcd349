package io.sentinelha.cli.base;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options shared by client commands (address, login, TLS, --json). Opens connections. */
public final class ConnectionOptions {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int CONNECT_MILLIS = 3_000;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  @SuppressWarnings("UnusedVariable") // Read by picocli.
  private boolean help;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST",
      description = "Host of the supervisor (default: ${DEFAULT-VALUE}).")
  private String host = "127.0.0.1";

  private int port = 26379;
  private boolean isExplicit = true;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  @Option(names = "--user", paramLabel = "USER", description = "ACL user (default: default).")
  private Optional<String> user = Optional.empty();

  @Option(
      names = {"--pass", "--password"},
      paramLabel = "PASSWORD",
      description =
          "Password. It is visible in the process list, so prefer the environment variable"
              + " REDISCLI_AUTH.")
  private Optional<String> password = Optional.empty();

  @Mixin private TlsOptions tls = new TlsOptions();

  @Option(
      names = "--json",
      description = "Print JSON, including fields that the text output omits.")
  private boolean json;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      defaultValue = "26379",
      description = "Port of the supervisor (default: ${DEFAULT-VALUE}).")
  void setPort(int number) {
    if (number < 1 || number > 65_535) {
      String text = "--port must be a port between 1 and 65535: got " + number;
      throw new ParameterException(requireNonNull(command).commandLine(), text);
    }
    port = number;
  }

  public String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  public boolean wantsJson() {
    return json;
  }

  /** Returns the same login and TLS options for a discovered peer. */
  public ConnectionOptions at(String otherHost, int otherPort) {
    ConnectionOptions other = new ConnectionOptions();
    other.host = otherHost;
    other.port = otherPort;
    other.isExplicit = false;
    other.user = user;
    other.password = password;
    other.tls = tls;
    return other;
  }

  /** Returns the other supervisors of a master. */
  public List<ConnectionOptions> peers(String master) {
    return request("SENTINELS", master).maps().stream()
        .map(
            peer ->
                at(peer.getOrDefault("ip", ""), Integer.parseInt(peer.getOrDefault("port", "0"))))
        .toList();
  }

  /** Returns the names of all monitored masters. */
  public List<String> masters() {
    return request("MASTERS").maps().stream()
        .map(master -> master.getOrDefault("name", ""))
        .toList();
  }

  /** Returns the host and port of a master. */
  public List<String> addressOf(String master) {
    List<String> address = request("GET-MASTER-ADDR-BY-NAME", master).texts();
    if (address.size() != 2) {
      throw new CommandFailedException(
          CommandFailedException.NO_SUCH_MASTER,
          "no such master: '" + TextValidator.visible(master) + "'; see 'sentinel masters'");
    }
    return address;
  }

  /** Sends a SENTINEL subcommand on a new connection. */
  public SupervisorReply request(String... arguments) {
    return request(TIMEOUT, List.of(arguments));
  }

  public SupervisorReply request(Duration timeout, List<String> arguments) {
    try (SupervisorConnection session = open(timeout)) {
      return session.request(arguments);
    }
  }

  public SupervisorConnection open() {
    return open(TIMEOUT);
  }

  private SupervisorConnection open(Duration timeout) {
    try {
      Socket socket =
          RespClient.connect(host, port, (int) Math.min(CONNECT_MILLIS, timeout.toMillis()));
      SupervisorConnection session =
          new SupervisorConnection(this, new RespClient(tls.wrap(socket, host)), timeout);
      password
          .or(() -> Optional.ofNullable(System.getenv("REDISCLI_AUTH")))
          .filter(secret -> !secret.isEmpty())
          .ifPresent(secret -> session.logIn(user.orElse("default"), secret));
      return session;
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  CommandFailedException unreachable(IOException e) {
    boolean isUnknown = e instanceof UnknownHostException;
    String why = isUnknown ? "unknown host" : TextValidator.visible(String.valueOf(e.getMessage()));
    String advice =
        isUnknown || e instanceof ConnectException
            ? "; check --host and --port"
            : "; check --host and --port, and whether it requires --tls or --cert";
    return new CommandFailedException(
        CommandFailedException.UNREACHABLE,
        "no supervisor at " + address() + " (" + why + ")" + (isExplicit ? advice : ""));
  }

  /** Prints the given columns as a table or, with --json, all fields. */
  public void print(
      PrintWriter out, String kind, List<Map<String, String>> items, List<String> columns) {
    if (json) {
      ResultPrinter.json(out, kind, items);
    } else {
      ResultPrinter.table(out, columns, items);
    }
  }
}
