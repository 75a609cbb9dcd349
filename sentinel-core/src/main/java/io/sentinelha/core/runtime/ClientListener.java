package io.sentinelha.core.runtime;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.core.command.SentinelCommands;
import io.sentinelha.core.command.SentinelServer;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.config.ServerSettings.Clients;
import io.sentinelha.core.config.ServerSettings.Listen;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.health.ClientLimits;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.net.NetServer;
import io.sentinelha.resp.net.RequestPrefetcher;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.resp.net.TlsSettings;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures and runs the RESP server on which clients and peers reach a supervisor. */
final class ClientListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  // Requests to a supervisor are short, so untrusted clients get little memory.
  private static final String LONGEST_ARGUMENT = "1mb";
  private static final String LONGEST_REQUEST = "4mb";

  private static final int MOST_UNREAD = 1 << 20;

  private final ServerSettings settings;
  private final SentinelServer server;
  private final NetServer net;
  private volatile int connected;

  /**
   * @param group must have exactly one thread
   */
  ClientListener(
      SentinelConfig config,
      SentinelCommands commands,
      IoEventLoopGroup group,
      SupervisorObserver observer) {
    settings = config.server();
    io.sentinelha.resp.net.NetworkSettings sockets = new io.sentinelha.resp.net.NetworkSettings();
    server =
        new SentinelServer(
            new SecureRandom(),
            NetServer.scheduler(group),
            commands,
            sockets::register,
            observer::onRejected);
    server
        .dispatcher()
        .observe(
            new CommandObserver() {
              @Override
              public void answered(Command command, long nanos, boolean failed) {
                observer.onCommand(command.fullName(), nanos, failed);
              }
            });
    sockets.maxUnreadBytes(MOST_UNREAD);
    net = new NetServer(group, server, sockets, RequestPrefetcher.NONE);
    listen(settings.listen());
    if (settings.tls().isOn()) {
      settings.tls().directives().forEach(this::setTls);
    }
    set("tls-port", Integer.toString(settings.tls().port()));
    configureClients(settings.clients(), config.state().primaries().size());
    rename(settings.clients());
    configureUsers();
  }

  private void setTls(String name, String value) {
    if (name.equals(TlsFiles.VERIFY_HOSTNAMES)) {
      net.settings().tls().verifyHostnames(value.equals("yes"));
    } else {
      set(name, value);
    }
  }

  private void listen(Listen listen) {
    set("port", Integer.toString(listen.isTcp() ? listen.port() : 0));
    if (!listen.bind().isEmpty()) {
      set("bind", listen.bind());
    }
    set("tcp-backlog", Integer.toString(listen.backlog()));
    if (listen.unixSocket().isPresent()) {
      Path file = settings.daemon().directory().resolve(listen.unixSocket().get());
      set("unixsocket", file.toString());
      set("unixsocketgroup", listen.unixSocketGroup());
      set("unixsocketperm", Integer.toOctalString(listen.unixSocketMode()));
    }
  }

  private void configureClients(Clients clients, int masters) {
    set("proto-max-bulk-len", LONGEST_ARGUMENT);
    set("client-query-buffer-limit", LONGEST_REQUEST);
    set("maxclients", Integer.toString(FileDescriptorBudget.clients(clients.most(), masters)));
    set("timeout", Long.toString(clients.idleTimeout().toSeconds()));
    set("tcp-keepalive", Long.toString(clients.keepalive().toSeconds()));
    set("protected-mode", clients.protectedMode() ? "yes" : "no");
    if (!clients.trustsNetwork()) {
      server.distrustNetwork();
    }
    set("acllog-max-len", Long.toString(clients.aclLogLength()));
    List<String> limits = new ArrayList<>();
    clients
        .outputLimits()
        .forEach((kind, limit) ->
            limits.addAll(
                List.of(
                    kind.name().toLowerCase(Locale.ROOT),
                    Long.toString(limit.hardBytes()),
                    Long.toString(limit.softBytes()),
                    Long.toString(limit.softTime().toSeconds()))));
    set("client-output-buffer-limit", limits);
  }

  private void rename(Clients clients) {
    clients
        .renamedCommands()
        .forEach((from, to) -> {
          // A data server's commands may be renamed in a shared file; they do not exist here.
          if (server.commands().named(from) != null) {
            set("rename-command", List.of(from, to));
          }
        });
  }

  private void configureUsers() {
    set("acl-pubsub-default", settings.users().allChannels() ? "allchannels" : "resetchannels");
    settings.requirePass().ifPresent(password -> set("requirepass", password));
    settings
        .users()
        .rules()
        .forEach((name, rules) -> {
          List<String> words = new ArrayList<>(List.of(name));
          words.addAll(rules);
          set("user", words);
        });
    settings
        .users()
        .file()
        .ifPresent(file -> set("aclfile", settings.daemon().directory().resolve(file).toString()));
  }

  private void set(String name, String value) {
    set(name, List.of(value));
  }

  private void set(String name, List<String> words) {
    try {
      server.settings().load(name, words);
    } catch (Settings.RefusedException e) {
      throw new IllegalArgumentException(name + ": " + e.reason(), e);
    }
  }

  /** Must only be used on the server's thread. */
  SentinelServer server() {
    return server;
  }

  TlsSettings tls() {
    return net.settings().tls();
  }

  /** Whether the status is available without authentication. Server thread only. */
  boolean isOpenToAll() {
    boolean needsCertificate =
        !settings.listen().isTcp()
            && settings.tls().port() != 0
            && !settings.tls().directives().containsKey("tls-auth-clients");
    return (!needsCertificate || settings.metrics().tls())
        && server.acl().definitions().stream()
            .anyMatch(user ->
                user.get(0).equals("default")
                    && user.containsAll(List.of("on", "nopass", "+@all"))
                    && user.stream().noneMatch(rule -> rule.startsWith("-")));
  }

  /** Counts the clients for {@link #limitFinding}. Server thread only. */
  void countClients() {
    connected = server.clients().count();
  }

  /** Thread-safe. */
  Optional<Finding> limitFinding() {
    return ClientLimits.ofSupervisor(connected, maxClients());
  }

  long maxClients() {
    return net.settings().clientLimit();
  }

  /** Starts listening on the configured addresses. */
  void open() throws IOException {
    if (settings.isNowhere()) {
      throw new IOException(Listen.NOWHERE);
    }
    try {
      server.open();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    net.listen();
    server.port(net.port());
    for (String address : net.listeners().addresses()) {
      log.atInfo().addKeyValue("address", address).log("listening");
    }
  }

  /** Publishes an event to subscribers. Thread-safe. */
  void publish(String channel, String message) {
    server.publish(channel, message);
  }

  @Override
  public void close() {
    net.close();
  }
}
