package io.sentinelha.resp.standin;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.acl.AclSettings;
import io.sentinelha.resp.command.ClientInfoFormatter;
import io.sentinelha.resp.command.ConnectionCommands;
import io.sentinelha.resp.command.PubSubCommands;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.net.NetServer;
import io.sentinelha.resp.net.NetworkSettings;
import io.sentinelha.resp.net.RequestPrefetcher;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.resp.server.stats.CommandServerStats;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A server with the commands that every client needs, and some more. It listens on 127.0.0.1 unless
 * told otherwise, and the loop that it was given belongs to its owner.
 */
public final class StandIn implements AutoCloseable {

  private static final class Server extends CommandServer {
    private final Dispatcher dispatcher = new Dispatcher(this);
    private final ServerIdentity identity;

    Server(
        ServerIdentity identity, IoEventLoopGroup group, List<Consumer<CommandRegistry>> families) {
      super(
          ServerClock.SYSTEM,
          new SecureRandom(),
          NetServer.scheduler(group),
          new CommandServerStats());
      this.identity = identity;
      CommandRegistry registry = registry();
      registry.table(StandIn.class, "commands.txt");
      AclSettings users = new AclSettings();
      Acl acl = new Acl(this, users, client -> ClientInfoFormatter.of(this, client));
      access(acl);
      users.register(registry, acl);
      families.forEach(family -> family.accept(registry));
      ConnectionCommands.register(registry);
      PubSubCommands.register(registry);
      complete();
    }

    @Override
    public ServerIdentity identity() {
      return identity;
    }

    @Override
    public Dispatcher dispatcher() {
      return dispatcher;
    }
  }

  private final NetServer net;

  private StandIn(NetServer net) {
    this.net = net;
  }

  /**
   * Starts one.
   *
   * @param group of one thread
   * @param port 0 for one that the machine chooses
   * @param settings directives of the sockets and of the families, by name
   * @param families bring more commands, and may say what common ones do
   */
  public static StandIn start(
      IoEventLoopGroup group,
      ServerIdentity identity,
      int port,
      Map<String, String> settings,
      List<Consumer<CommandRegistry>> families)
      throws ListenException {
    NetworkSettings sockets = new NetworkSettings();
    List<Consumer<CommandRegistry>> all = new ArrayList<>(families);
    all.add(sockets::register);
    Server server = new Server(identity, group, all);
    set(server, "port", "0");
    set(server, "bind", "127.0.0.1");
    settings.forEach((name, value) -> set(server, name, value));
    server.open();
    NetServer net = new NetServer(group, server, sockets, RequestPrefetcher.NONE);
    net.listen();
    net.listeners().open(port);
    return new StandIn(net);
  }

  private static void set(CommandServer server, String name, String value) {
    try {
      server.settings().load(name, List.of(value));
    } catch (Settings.RefusedException e) {
      throw new IllegalArgumentException(name + ": " + e.reason(), e);
    }
  }

  public int port() {
    return net.port();
  }

  @Override
  public void close() {
    net.close();
  }
}
