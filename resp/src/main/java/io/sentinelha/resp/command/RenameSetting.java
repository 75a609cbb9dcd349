package io.sentinelha.resp.command;

import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.lines.NewerCommands;
import io.sentinelha.resp.server.CommandTable;
import java.util.ArrayList;
import java.util.List;

/** The repeatable directive {@code rename-command OLD NEW}. */
public final class RenameSetting extends Setting {

  private final CommandTable commands;
  private final List<String> lines = new ArrayList<>();

  public RenameSetting(CommandTable commands) {
    super("rename-command");
    this.commands = commands;
  }

  @Override
  public boolean takes(int words) {
    return words == 2;
  }

  @Override
  public boolean isShown() {
    return false;
  }

  @Override
  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public String get() {
    return "";
  }

  @Override
  protected void setWords(List<String> words) {
    String line = name() + " " + words.get(0) + " " + QuotedTokens.quoted(words.get(1));
    // CONFIG REWRITE copies directives from included files and the command line to the main file.
    if (lines.contains(line)) {
      return;
    }
    if (commands.named(words.get(0)) != null || !NewerCommands.has(words.get(0))) {
      commands.rename(words.get(0), words.get(1));
    }
    lines.add(line);
  }

  @Override
  protected void parse(String text) {
    throw new IllegalArgumentException("argument must be a command and a name");
  }
}
