package io.sentinelha.resp.command;

import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.Transport;

/** Formats a client as a line of CLIENT LIST or CLIENT INFO. */
public final class ClientInfoFormatter {

  private ClientInfoFormatter() {}

  /** Returns the line without a line break. */
  public static String of(CommandServer server, ServerClient client) {
    long now = server.now();
    Transport transport = client.transport();
    Command last = client.running() == null ? client.last() : client.running();
    StringBuilder line = new StringBuilder(256);
    line.append("id=").append(client.id());
    line.append(" addr=").append(transport.remote());
    line.append(" laddr=").append(transport.local());
    line.append(" fd=").append(transport.descriptor());
    line.append(" name=").append(client.name());
    line.append(" age=").append((now - client.createdMillis()) / 1000);
    line.append(" idle=").append((now - client.lastMillis()) / 1000);
    line.append(" flags=").append(flags(client));
    line.append(" db=").append(client.session().database());
    line.append(" sub=").append(client.channels());
    line.append(" psub=").append(client.patterns());
    line.append(" ssub=").append(client.shardChannels());
    line.append(" multi=").append(client.session().queued());
    line.append(" qbuf=").append(transport.queryBytes());
    line.append(" qbuf-free=").append(transport.queryFree());
    line.append(" argv-mem=0 multi-mem=").append(client.session().queuedBytes());
    line.append(" rbs=").append(client.reply().capacity());
    line.append(" rbp=").append(client.reply().pending());
    line.append(" obl=0 oll=0");
    line.append(" omem=").append(transport.outputBytes());
    line.append(" tot-mem=").append(client.memoryBytes());
    line.append(" events=").append(transport.outputBytes() > 0 ? "rw" : "r");
    line.append(" cmd=").append(last == null ? "NULL" : last.fullName());
    line.append(" user=").append(client.user());
    TrackingOptions tracking = TrackingOptions.of(client);
    line.append(" redir=").append(tracking.on() ? tracking.redirect() : -1);
    line.append(" resp=").append(client.protocol());
    if (server.commands().named("client|setinfo") != null) { // Added in Redis 7.2.
      ClientLibrary library = ClientLibrary.of(client);
      line.append(" lib-name=").append(library.name());
      line.append(" lib-ver=").append(library.version());
    }
    return line.toString();
  }

  private static String flags(ServerClient client) {
    StringBuilder flags = new StringBuilder();
    append(flags, client.isMonitor(), 'O');
    append(flags, !client.isMonitor() && ClientType.of(client) == ClientType.REPLICA, 'S');
    append(flags, ClientType.of(client) == ClientType.MASTER, 'M');
    append(flags, client.subscriptions() > 0, 'P');
    append(flags, TrackingOptions.of(client).on(), 't');
    append(flags, TrackingOptions.of(client).broadcast(), 'B');
    append(flags, client.isInTransaction(), 'x');
    append(flags, client.isBlocked(), 'b');
    append(flags, client.session().isWatchedChanged(), 'd');
    append(flags, client.isClosing(), 'c');
    append(flags, client.transport().isUnix(), 'U');
    append(flags, client.isNoEvict(), 'e');
    append(flags, client.isNoTouch(), 'T');
    return flags.length() == 0 ? "N" : flags.toString();
  }

  private static void append(StringBuilder flags, boolean yes, char letter) {
    if (yes) {
      flags.append(letter);
    }
  }
}
