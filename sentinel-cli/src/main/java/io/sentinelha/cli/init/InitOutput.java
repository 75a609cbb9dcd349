package io.sentinelha.cli.init;

import io.sentinelha.cli.client.ResultPrinter;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;

/** Prints the progress and the result of {@code init}, as text or as JSON. */
record InitOutput(PrintWriter out, PrintWriter err, boolean json, boolean isDryRun) {

  void progress(String text) {
    if (!json) {
      out.println(text);
      out.flush();
    }
  }

  void print(NextSteps steps, ReplacementGuide guide, List<String> warnings)
      throws IOException, GeneralSecurityException {
    printResult(steps, guide);
    out.flush();
    // Last, so that the instructions do not scroll them away.
    warnings.forEach(warning -> err.println("warning: " + warning));
    err.flush();
  }

  private void printResult(NextSteps steps, ReplacementGuide guide)
      throws IOException, GeneralSecurityException {
    GroupPlan plan = steps.plan();
    if (json) {
      ResultPrinter.json(
          out,
          "Init",
          Map.of(
              "name",
              plan.name(),
              "server",
              plan.server().toString(),
              "writeSafety",
              plan.level().toString(),
              "dryRun",
              isDryRun,
              "hosts",
              plan.hosts().stream().map(Host::text).toList(),
              "written",
              steps.machines().stream().map(Host::text).toList(),
              "profile",
              steps.directory().profile().toString(),
              "install",
              steps.installCommands(),
              "check",
              steps.checkCommands(),
              "next",
              isDryRun ? List.of() : guide.nextCommands()));
      return;
    }
    ResultPrinter.line(
        out,
        "%s: %s machines, server %s, write-safety %s, %s, %s",
        plan.name(),
        plan.hosts().size(),
        plan.server(),
        plan.level(),
        plan.tls() ? "TLS" : "no TLS",
        plan.proxy() ? "proxy" : "no proxy");
    if (isDryRun) {
      steps.machines().forEach(host -> progress("Would write " + steps.directory().machine(host)));
      return;
    }
    if (!guide.taken().isEmpty()) {
      guide.print(out, steps);
      return;
    }
    if (steps.machines().isEmpty() && !steps.hasNewLevel()) {
      progress("No machine is new. To write a machine's files again, first delete its directory.");
    }
    steps.print(out);
  }
}
