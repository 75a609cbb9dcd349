package io.sentinelha.server.command.admin;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements CONFIG GET, SET, RESETSTAT and REWRITE. */
final class ConfigCommands {
  private static final Logger log = LoggerFactory.getLogger(ConfigCommands.class);

  private final TextSetting protectedConfigs =
      TextSetting.oneOf("enable-protected-configs", "no", "yes", "no", "local");

  void register(DataCommandRegistry registry) {
    registry.setting(protectedConfigs.fixed());
    registry
        .on("config|get", ConfigCommands::get)
        .on("config|set", this::set)
        .on("config|resetstat", ConfigCommands::resetStat)
        .on("config|rewrite", ConfigCommands::rewrite);
  }

  private static void get(DataCall call) {
    Settings settings = call.engine().settings();
    Map<String, Setting> matched = new LinkedHashMap<>();
    for (int i = 2; i < call.args().count(); i++) {
      Glob glob = Glob.ignoringCase(call.args().value(i));
      for (String name : settings.names()) {
        Setting setting = Objects.requireNonNull(settings.find(name));
        boolean matches =
            setting.isHidden()
                ? name.equalsIgnoreCase(call.args().text(i))
                : glob.matches(Bytes.utf8(name));
        if (matches && setting.isShown()) {
          matched.put(name, setting);
        }
      }
    }
    call.reply().map(matched.size());
    matched.forEach(
        (name, setting) -> call.reply().bulk(name).bulk(ByteText.toBytes(setting.get())));
  }

  /** Evaluates a {@code yes}, {@code no} or {@code local} setting for the calling client. */
  static boolean isAllowed(DataCall call, String policy) {
    return policy.equals("yes") || (policy.equals("local") && isLocal(call.client().transport()));
  }

  private static boolean isLocal(Transport transport) {
    String remote = transport.remote();
    return transport.isUnix() || remote.startsWith("127.") || remote.startsWith("[::1]:");
  }

  private void set(DataCall call) {
    Args args = call.args();
    if (args.count() % 2 != 0) {
      throw CommandError.SYNTAX;
    }
    Map<String, String> values = new LinkedHashMap<>();
    Set<Setting> seen = new LinkedHashSet<>();
    for (int i = 2; i < args.count(); i += 2) {
      String name = args.text(i);
      Setting setting = call.engine().settings().find(name);
      if (setting == null) {
        throw CommandError.of(
            "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'");
      }
      if (setting.isFixed()) {
        throw failed(name, "can't set immutable config");
      }
      if (setting.isGuarded() && !isAllowed(call, protectedConfigs.value())) {
        throw failed(name, "can't set protected config");
      }
      if (!seen.add(setting)) {
        throw failed(name, "duplicate parameter");
      }
      values.put(name, setting.isSecret() ? ByteText.of(args.bytes(i + 1)) : args.text(i + 1));
    }
    try {
      call.engine().settings().change(values);
    } catch (Settings.RefusedException e) {
      throw failed(e.name(), e.reason());
    }
    call.reply().ok();
  }

  private static CommandError failed(String name, String reason) {
    return CommandError.of(
        "ERR CONFIG SET failed (possibly related to argument '"
            + name.toLowerCase(Locale.ROOT)
            + "') - "
            + reason);
  }

  private static void resetStat(DataCall call) {
    call.engine().resetStats();
    call.engine().memory().resetPeak();
    call.reply().ok();
  }

  private static void rewrite(DataCall call) {
    ConfigStore file = call.engine().configFile();
    if (file.path().isEmpty()) {
      throw CommandError.of("ERR The server is running without a config file");
    }
    try {
      file.rewrite(call.engine().settings());
    } catch (IOException e) {
      log.warn("CONFIG REWRITE failed: {}", e.toString());
      throw CommandError.of("ERR Rewriting config file: " + IoReason.of(e));
    }
    call.reply().ok();
  }
}
