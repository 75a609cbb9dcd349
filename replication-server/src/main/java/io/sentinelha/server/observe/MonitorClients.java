package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandObserver;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Sends every executed command to the clients in MONITOR mode. Costs nothing if there are none. */
public final class MonitorClients implements CommandObserver {

  /** An argument is escaped in parts, because that makes it up to four times as long. */
  private static final int PART_BYTES = 8 << 10;

  private final CommandServer server;
  private final ArgumentRedactor redaction;
  private final Set<ServerClient> monitors = new LinkedHashSet<>();

  MonitorClients(CommandServer server) {
    this.server = server;
    this.redaction = new ArgumentRedactor(server.settings());
    server.clients().onClose(this::remove);
  }

  public void add(ServerClient client) {
    if (monitors.isEmpty()) {
      server.dispatcher().observe(this);
    }
    client.monitor(true);
    monitors.add(client);
  }

  public void remove(ServerClient client) {
    client.monitor(false);
    if (monitors.remove(client) && monitors.isEmpty()) {
      server.dispatcher().removeObserver(this);
    }
  }

  @Override
  public void ended(ServerClient client, Command command, Args args, long nanos) {
    if (command.has(CommandFlag.ADMIN) || command.has(CommandFlag.SKIP_MONITOR)) {
      return; // As in Redis, administrative commands are not shown.
    }
    show(client, command, args);
  }

  /** Shows a command immediately, so that a script appears before the commands that it calls. */
  public void show(ServerClient client, Command command, Args args) {
    if (monitors.isEmpty()) {
      return;
    }
    send(prefix(client));
    for (int i = 0; i < args.count(); i++) {
      send(" \"");
      byte[] argument = redaction.redact(command, args, i);
      for (int at = 0; at < argument.length; at += PART_BYTES) {
        send(QuotedTokens.escape(argument, at, Math.min(argument.length, at + PART_BYTES), false));
      }
      send("\"");
    }
    send("\r\n");
    monitors.forEach(monitor -> monitor.transport().scheduleFlush());
  }

  private void send(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    for (ServerClient monitor : monitors) {
      monitor.reply().raw(bytes);
    }
  }

  private String prefix(ServerClient client) {
    long micros = server.clock().micros();
    StringBuilder line = new StringBuilder();
    line.append(String.format(Locale.ROOT, "+%d.%06d [", micros / 1_000_000, micros % 1_000_000));
    line.append(client.session().database()).append(' ');
    if (client.transport().isUnix()) {
      String path = client.transport().local();
      line.append("unix:").append(path, 0, path.length() - 2);
    } else {
      line.append(client.transport().remote());
    }
    return line.append(']').toString();
  }
}
