package io.sentinelha.cli.init;

import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What the operator does after a step of one or more replacements. */
record ReplacementGuide(Map<Replacement, ReplacementStep> taken) {

  /** The commands of the following step; none after the last. */
  List<String> nextCommands() throws IOException, GeneralSecurityException {
    List<String> commands = new ArrayList<>();
    for (Replacement replacement : taken.keySet()) {
      ReplacementStep reached = replacement.reached();
      if (reached != ReplacementStep.FINISH) {
        commands.add(replacement.command(replacement.after(reached)));
      }
    }
    return commands;
  }

  void print(PrintWriter out, NextSteps steps) throws IOException, GeneralSecurityException {
    out.println("\nInstall the files, on one machine at a time:\n");
    steps.installCommands().forEach(command -> out.println("  " + command));
    out.println("\nThen run:\n");
    steps.checkCommands().forEach(command -> out.println("  " + command));
    for (Map.Entry<Replacement, ReplacementStep> one : taken.entrySet()) {
      out.println();
      one.getKey().explain(one.getValue()).forEach(out::println);
    }
    if (nextCommands().isEmpty()) {
      out.println("\nThat is the last step.");
    } else {
      out.println("\nWhen all that is done, wait 10 s, and take the next step:\n");
      nextCommands().forEach(command -> out.println("  " + command));
    }
  }
}
