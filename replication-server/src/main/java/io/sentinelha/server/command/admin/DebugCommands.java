package io.sentinelha.server.command.admin;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandHandler;
import io.sentinelha.server.engine.DataCommandRegistry;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements DEBUG. Other families add subcommands with {@link DataCommandRegistry#debug}. */
final class DebugCommands {
  private static final Logger log = LoggerFactory.getLogger(DebugCommands.class);

  private final TextSetting enabled =
      TextSetting.oneOf("enable-debug-command", "no", "yes", "no", "local");

  void register(DataCommandRegistry registry) {
    registry.setting(enabled.fixed());
    registry.on("debug", this::debug);
    registry
        .debug("sleep", DebugCommands::sleep)
        .debug("set-active-expire", DebugCommands::setActiveExpire)
        .debug("error", DebugCommands::error)
        .debug("log", DebugCommands::log);
  }

  private void debug(DataCall call) {
    if (!ConfigCommands.isAllowed(call, enabled.value())) {
      throw CommandError.of(
          "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\","
              + " you can run it from a local connection, otherwise you need to set this option in"
              + " the configuration file, and then restart the server.");
    }
    DataCommandHandler found =
        call.engine().debugHandler(call.args().text(1).toLowerCase(Locale.ROOT));
    if (found == null) {
      throw SubcommandHelp.wrongSubcommand(call.args(), "DEBUG");
    }
    found.run(call);
  }

  private static void requireArgument(DataCall call) {
    if (call.args().count() != 3) {
      throw SubcommandHelp.wrongSubcommand(call.args(), "DEBUG");
    }
  }

  private static void sleep(DataCall call) {
    requireArgument(call);
    double seconds;
    try {
      seconds = Double.parseDouble(call.args().text(2));
    } catch (NumberFormatException e) {
      seconds = 0; // As C's strtod.
    }
    try {
      Thread.sleep(Math.max(0, (long) (seconds * 1000)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    call.reply().ok();
  }

  private static void error(DataCall call) {
    requireArgument(call);
    call.reply().error(call.args().bytes(2));
  }

  private static void log(DataCall call) {
    requireArgument(call);
    log.warn("DEBUG LOG: {}", call.args().text(2));
    call.reply().ok();
  }

  private static void setActiveExpire(DataCall call) {
    requireArgument(call);
    call.engine().keys().activeExpiry(!call.args().is(2, "0"));
    call.reply().ok();
  }
}
