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
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A stub server for tests and benchmarks, with the connection and subscription commands. It listens
 * on a free port of 127.0.0.1, and leaves the shutdown of its event loop to the caller.
 */
public final class StandIn extends CommandServer implements AutoCloseable {

  private final Dispatcher dispatcher = new Dispatcher(this);
  private final ServerIdentity identity;
  private final NetServer net;

  /**
   * Starts the server.
   *
   * @param group of one thread
   * @param directives network and ACL settings, by name
   * @param commands adds further commands, and may handle the common ones itself
   */
  public StandIn(
      IoEventLoopGroup group,
      ServerIdentity identity,
      Map<String, String> directives,
      Consumer<CommandRegistry> commands)
      throws ListenException {
    super(
        ServerClock.SYSTEM,
        new SecureRandom(),
        NetServer.scheduler(group),
        new CommandServerStats());
    this.identity = identity;
    CommandRegistry registry = registry().table(StandIn.class, "commands.txt");
    AclSettings users = new AclSettings();
    Acl acl = new Acl(this, users, client -> ClientInfoFormatter.of(this, client));
    access(acl);
    users.register(registry, acl);
    commands.accept(registry);
    NetworkSettings sockets = new NetworkSettings();
    sockets.register(registry);
    ConnectionCommands.register(registry);
    PubSubCommands.register(registry);
    complete();
    set("port", "0");
    set("bind", "127.0.0.1");
    directives.forEach(this::set);
    open();
    net = new NetServer(group, this, sockets, RequestPrefetcher.NONE);
    net.listen();
    net.listeners().open(0);
    port(net.port());
  }

  private void set(String name, String value) {
    try {
      settings().load(name, List.of(value));
    } catch (Settings.RefusedException e) {
      throw new IllegalArgumentException(name + ": " + e.reason(), e);
    }
  }

  @Override
  public ServerIdentity identity() {
    return identity;
  }

  @Override
  public Dispatcher dispatcher() {
    return dispatcher;
  }

  @Override
  public void close() {
    net.close();
  }
}
