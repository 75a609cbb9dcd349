package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.server.Command;

/** Hides passwords in the command arguments that MONITOR and SLOWLOG show. */
record ArgumentRedactor(Settings settings) {

  private static final byte[] REDACTED = "(redacted)".getBytes(ISO_8859_1);

  /** Returns an argument, or a placeholder if it is secret. */
  byte[] redact(Command command, Args args, int index) {
    return isSecret(command, args, index) ? REDACTED : args.bytes(index);
  }

  private boolean isSecret(Command command, Args args, int index) {
    return switch (command.fullName()) {
      case "auth" -> index > 0;
      case "acl|setuser" -> index > 1;
      case "hello" -> index > 1 && (follows(args, index, 1) || follows(args, index, 2));
      case "migrate" ->
          index > 6
              && (follows(args, index, 1)
                  || args.is(index - 1, "AUTH2")
                  || args.is(index - 2, "AUTH2"));
      case "config|set" -> index > 2 && index % 2 == 1 && isSecretSetting(args.text(index - 1));
      default -> false;
    };
  }

  private static boolean follows(Args args, int index, int distance) {
    return index - distance > 1 && args.is(index - distance, "AUTH");
  }

  private boolean isSecretSetting(String name) {
    Setting setting = settings.find(name);
    return setting != null && setting.isSecret();
  }
}
