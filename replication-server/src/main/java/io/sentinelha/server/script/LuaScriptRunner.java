package io.sentinelha.server.script;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.library.LuaRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs scripts and functions one at a time. After {@code busy-reply-threshold}, other clients get
 * BUSY replies and may kill the script.
 */
final class LuaScriptRunner {

  private static final Logger log = LoggerFactory.getLogger(LuaScriptRunner.class);

  /** Ends a script; no pcall catches it. */
  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  final LuaRandom random = new LuaRandom();

  private final DataEngine engine;
  private final LongSetting threshold =
      LongSetting.of("busy-reply-threshold", 5_000, 0, Long.MAX_VALUE);
  private final CommandGuard.Switch busy;
  private @Nullable ScriptRun running;
  private @Nullable ServerClient scriptClient;
  private boolean isSlow;
  private boolean isKilled;
  private boolean isServerEnding;

  LuaScriptRunner(DataCommandRegistry registry) {
    engine = registry.engine();
    registry.setting(threshold.alias("lua-time-limit"));
    busy = registry.guard(CommandGuard.GuardStage.BUSY, this::whileBusy);
  }

  @Nullable ScriptRun running() {
    return running;
  }

  /** The keys and the other arguments of EVAL or FCALL, as two tables. */
  static Object[] parameters(Args args, long keys) {
    if (keys > args.count() - 3) {
      throw CommandError.of("ERR Number of keys can't be greater than number of args");
    }
    if (keys < 0) {
      throw CommandError.of("ERR Number of keys can't be negative");
    }
    return LuaValues.results(
        table(args, 3, 3 + (int) keys), table(args, 3 + (int) keys, args.count()));
  }

  private static LuaTable table(Args args, int from, int to) {
    Object[] items = new Object[to - from];
    for (int i = from; i < to; i++) {
      items[i - from] = args.latin(i);
    }
    return new LuaTable(items);
  }

  void run(LuaState lua, CompiledScript script, DataCall call, Object[] arguments) {
    if (scriptClient == null || scriptClient.isClosing()) {
      scriptClient = engine.clients().createInternal(new ScriptTransport(), call.client().user());
    }
    ScriptRun run = new ScriptRun(script, call, scriptClient);
    run.admit();
    engine.diagnostics().monitors().show(call.client(), call.command(), call.args());
    running = run;
    try {
      Object result = engine.executor().asScript(() -> lua.apply(script.body(), arguments));
      new ResultWriter(call.reply(), run.client.protocol() == 3).write(result, 0);
    } catch (LuaError e) {
      throw failure(script, RedisApi.message(e), e.origin());
    } catch (Killed e) {
      throw failure(
          script,
          "ERR Script killed by user with SCRIPT KILL...",
          (run.isFunction() ? FunctionLibrary.CHUNK : ScriptCommands.CHUNK) + ":" + lua.line());
    } finally {
      running = null;
      isSlow = false;
      isKilled = false;
      busy.set(isServerEnding);
    }
  }

  private static CommandError failure(CompiledScript script, String message, String origin) {
    return CommandError.latin(message + " script: " + script.name() + ", on @" + origin + ".");
  }

  /** The watchdog, which the interpreter calls periodically. */
  void watch() {
    ScriptRun run = running;
    if (run == null || threshold.value() == 0 || run.millis() < threshold.value()) {
      return;
    }
    if (!isSlow) {
      isSlow = true;
      busy.set(true);
      log.warn(
          "Slow script detected: {} is still running after {} ms; {} KILL stops it"
              + " unless it has already written data",
          run.script.name(),
          run.millis(),
          container());
    }
    isServerEnding = !run.call.client().transport().serveOthers();
    if (isServerEnding) {
      engine.propagator().discard(); // A partial script must not reach the AOF or a replica.
    }
    if (isKilled || isServerEnding) {
      throw new Killed();
    }
  }

  /** SCRIPT KILL and FUNCTION KILL. */
  void kill(DataCall call) {
    if (running == null) {
      throw CommandError.of("NOTBUSY No scripts in execution right now.");
    }
    if (running.hasWritten()) {
      throw CommandError.of(
          "UNKILLABLE Sorry the script already executed write commands against the dataset."
              + " You can either wait the script termination or kill the server in a hard way"
              + " using the SHUTDOWN NOSAVE command.");
    }
    if (running.isFunction() != call.command().fullName().startsWith("function")) {
      throw busyError();
    }
    isKilled = true;
    call.reply().ok();
  }

  private @Nullable CommandError whileBusy(ServerClient client, Command command, Args args) {
    boolean wouldSave =
        command.name().equals("shutdown")
            && IntStream.range(1, args.count()).noneMatch(i -> args.is(i, "NOSAVE"));
    return command.has(CommandFlag.ALLOW_BUSY) && !wouldSave ? null : busyError();
  }

  CommandError busyError() {
    return CommandError.of(
        "BUSY Redis is busy running a script. You can only call "
            + container()
            + " KILL or SHUTDOWN NOSAVE.");
  }

  private String container() {
    return running != null && running.isFunction() ? "FUNCTION" : "SCRIPT";
  }
}
