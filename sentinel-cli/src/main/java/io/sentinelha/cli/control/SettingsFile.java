package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads a master's settings from a file, which keeps its password out of the process list. */
final class SettingsFile {

  private static final int MAX_BYTES = 1 << 20;

  private SettingsFile() {}

  /** The arguments of all lines; the name - stands for standard input. */
  static List<String> read(String name) {
    String shown = name.equals("-") ? "standard input" : TextValidator.visible(name);
    try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw invalid(shown + " is larger than 1 MiB, so it cannot be a file of settings");
      }
      return parse(new String(bytes, StandardCharsets.ISO_8859_1), shown);
    } catch (IOException e) {
      throw new CommandFailedException(shown + " " + IoReason.unreadable(e));
    }
  }

  /** Each line is checked alone, because a shifted password would be echoed as a setting's name. */
  private static List<String> parse(String bytes, String source) {
    List<String> arguments = new ArrayList<>();
    List<String> lines = bytes.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isBlank() || lines.get(i).strip().startsWith("#")) {
        continue;
      }
      List<String> tokens = ConfigTokens.split(lines.get(i)).orElse(List.of(""));
      List<String> texts = tokens.stream().flatMap(t -> ConfigTokens.toText(t).stream()).toList();
      int expected = !tokens.isEmpty() && tokens.get(0).equalsIgnoreCase("rename-command") ? 3 : 2;
      if (tokens.size() != expected || texts.size() != expected) {
        throw invalid(
            "%s, line %s: expected SETTING VALUE in UTF-8; quote a value that is empty or has spaces"
                .formatted(source, i + 1));
      }
      arguments.addAll(texts);
    }
    return arguments;
  }

  private static CommandFailedException invalid(String text) {
    return new CommandFailedException(CommandFailedException.USAGE_ERROR, text);
  }
}
