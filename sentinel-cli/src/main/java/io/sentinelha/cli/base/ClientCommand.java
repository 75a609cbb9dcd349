package io.sentinelha.cli.base;

import io.sentinelha.core.engine.TextRule;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base class of the commands that connect to a running supervisor. */
@Command(
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:success",
      "1:failed or refused; the reason is on standard error",
      "2:invalid command line",
      "3:no master with that name is monitored",
      "4:the supervisor cannot be reached",
      "7:authentication failed, or the user lacks a permission"
    },
    footerHeading = "%nExamples:%n")
public abstract class ClientCommand implements Callable<Integer> {

  @Spec protected CommandSpec spec;
  @Mixin protected Target target = new Target();

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints the line or, with --json, a document of the given kind. */
  protected final void tell(String line, String kind, Map<String, ?> fields) {
    if (target.wantsJson()) {
      Output.json(out(), kind, fields);
    } else {
      out().println(TextRule.visible(line));
    }
  }

  /** True on a terminal, unless NO_COLOR is set. */
  protected final boolean hasColours() {
    return CommandLine.Help.Ansi.AUTO.enabled();
  }

  /** Flushes the output, and returns true if the reader of the pipe has closed it. */
  protected final boolean isUnread() {
    return out().checkError() || System.out.checkError();
  }
}
