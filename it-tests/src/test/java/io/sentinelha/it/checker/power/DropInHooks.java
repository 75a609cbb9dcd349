package io.sentinelha.it.checker.power;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The launcher's arguments for the two hooks, as shell text from the drop-in of {@code init}. */
public record DropInHooks(String start, String stop) {

  public static DropInHooks parse(String dropIn) {
    String commands = dropIn.replaceAll("(?m)^#.*$", "").replace("\\\n", " ").replace("$$", "$");
    return new DropInHooks(find(commands, "hook start"), find(commands, "hook stop"));
  }

  private static String find(String commands, String hook) {
    // The command ends at the shell's next operator or redirection, or with its quotes or line.
    Matcher matcher = Pattern.compile("(?m)" + hook + " .*?(?= \\d?>|[)'&|;]|$)").matcher(commands);
    if (!matcher.find()) {
      throw new IllegalStateException("hooks.conf from 'sentinel init' has no '" + hook + "'");
    }
    return matcher.group().strip();
  }
}
