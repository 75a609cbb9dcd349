package io.sentinelha.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** The exit status and output of a command line that was run in this JVM. */
public record CliResult(int status, String out, String err) {

  public static CliResult of(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status = Main.run(List.of(args), new PrintWriter(out), new PrintWriter(err));
    return new CliResult(status, out.toString(), err.toString());
  }
}
