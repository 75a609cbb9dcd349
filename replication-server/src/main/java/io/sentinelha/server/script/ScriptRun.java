package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard.GuardStage;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.script.CompiledScript.Flag;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One execution of a script: checks and runs the commands that it calls. */
final class ScriptRun {

  private static final Args ANY_WRITE = Args.of("set", "key", "value");
  private static final List<GuardStage> WRITE_GUARDS =
      List.of(GuardStage.READ_ONLY, GuardStage.DISK, GuardStage.REPLICAS);

  final CompiledScript script;
  final DataCall call;

  /** A separate client, so that the script's SELECT and RESP version do not affect the caller. */
  final ServerClient client;

  private final DataEngine engine;
  private final ScriptTransport replies;
  private final long beganNanos;

  private boolean hasWritten;

  /** {@code client} has a {@link ScriptTransport}, and is reset for this script. */
  ScriptRun(CompiledScript script, DataCall call, ServerClient client) {
    this.script = script;
    this.call = call;
    this.engine = call.engine();
    this.beganNanos = engine.nanos();
    this.client = client;
    this.replies = (ScriptTransport) client.transport();
    client.authenticate(true, call.client().user());
    client.protocol(2);
    DataSession.of(client).select(call.db());
  }

  boolean isFunction() {
    return call.command().name().startsWith("fcall");
  }

  boolean hasWritten() {
    return hasWritten;
  }

  long millis() {
    return TimeUnit.NANOSECONDS.toMillis(engine.clock().nanos() - beganNanos);
  }

  /** Rejects the script up front if the server cannot allow what its flags declare. */
  void admit() {
    Command write = Objects.requireNonNull(engine.commands().named("set"));
    if (!script.has(Flag.ALLOW_STALE)) {
      require(GuardStage.STALE, write, ANY_WRITE);
    }
    if (script.declaresFlags() && !script.has(Flag.NO_WRITES)) {
      requireNotOom();
      WRITE_GUARDS.forEach(place -> require(place, write, ANY_WRITE));
      if (call.command().has(CommandFlag.READONLY)) {
        throw CommandError.of("ERR Can not execute a script with write flag using *_ro command.");
      }
    }
  }

  /** Returns the reply as a Lua value. A rejected command yields a table with {@code err}. */
  Object execute(Args args) {
    Command command = null;
    try {
      command = find(args);
      check(command, args);
    } catch (CommandError refusal) {
      if (command != null) {
        command.stats().reject();
      }
      engine.stats().error(refusal.bytes());
      return LuaTable.of("err", new String(refusal.bytes(), ISO_8859_1));
    }
    hasWritten |= command.has(CommandFlag.WRITE);
    engine.executor().runForScript(client, command, args);
    client.reply().drain();
    return replies.take();
  }

  Command find(Args args) {
    Command command = engine.commands().find(args);
    if (command != null && command.isContainer() && args.count() > 1) {
      command = command.subcommand(args);
    }
    if (command == null) {
      throw CommandError.of("ERR Unknown Redis command called from script");
    }
    return command;
  }

  private void check(Command command, Args args) {
    if (!command.acceptsArgumentCount(args.count())) {
      throw CommandError.of("ERR Wrong number of args calling Redis command from script");
    }
    if (command.has(CommandFlag.NOSCRIPT)) {
      throw CommandError.of("ERR This Redis command is not allowed from script");
    }
    if (refusal(GuardStage.STALE, command, args) != null) {
      throw CommandError.of("ERR Can not execute the command on a stale replica");
    }
    CommandError denial = engine.access().checkForScript(call.client(), command, args, true);
    if (denial != null) {
      throw denial;
    }
    checkWrite(command, args);
  }

  /** After its first write, a script is not interrupted by maxmemory or a lack of replicas. */
  private void checkWrite(Command command, Args args) {
    boolean isReadOnly = script.has(Flag.NO_WRITES) || call.command().has(CommandFlag.READONLY);
    if (isReadOnly && (command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE))) {
      throw CommandError.of("ERR Write commands are not allowed from read-only scripts.");
    }
    if (!hasWritten && command.has(CommandFlag.WRITE)) {
      WRITE_GUARDS.forEach(place -> require(place, command, args));
    }
    if (!hasWritten && command.has(CommandFlag.DENYOOM)) {
      requireNotOom();
    }
  }

  private void requireNotOom() {
    if (!script.has(Flag.ALLOW_OOM) && !LinkRole.isReplaying(call.client())) {
      engine.eviction().requireNotOom();
    }
  }

  private void require(GuardStage place, Command command, Args args) {
    CommandError refusal = refusal(place, command, args);
    if (refusal != null) {
      throw refusal;
    }
  }

  private @Nullable CommandError refusal(GuardStage place, Command command, Args args) {
    return LinkRole.isReplaying(call.client())
        ? null
        : engine.checkGuards(place, client, command, args);
  }
}
