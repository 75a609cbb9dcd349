package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.JsonOutput;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.SettingCommands.PrintedRemedy;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Makes one replica differ from its master, and finds the remedy that {@code status} prints. */
record ReplicaDrift(CheckedGroup group, CheckedProcess replica) {

  /** A supervisor that is slow to read the nodes answers without the comparison. */
  private static final int STATUS_ATTEMPTS = 5;

  void changeSetting(String name, String value) throws IOException {
    replica.call(group.shape.configCommand(), "SET", name, value);
    replica.call(group.shape.configCommand(), "REWRITE");
  }

  void changeUser() throws IOException {
    replica.call("ACL", "SETUSER", "app", "-get");
    boolean hasFile = group.shape.logins() == LoginStyle.ACL_FILE;
    replica.call(hasFile ? "ACL" : group.shape.configCommand(), hasFile ? "SAVE" : "REWRITE");
  }

  PrintedRemedy remedy(OperatorShell shell) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < STATUS_ATTEMPTS; attempt++) {
      String status = shell.run(List.of("status", GroupShape.MASTER, "--json")).output();
      for (JsonNode finding : JsonOutput.parse(status).path("findings")) {
        if (finding.path("code").asString("").matches("setting-drift|acl-users")
            && finding.path("text").asString("").contains(" on " + replica.address() + " ")) {
          List<String> words = List.of(finding.path("command").asString("").split(" "));
          if (!words.get(0).equals("sentinel")) {
            throw new RuleViolation("a drift has no command as its remedy: " + finding);
          }
          return new PrintedRemedy(words.subList(1, words.size()));
        }
      }
    }
    throw new RuleViolation("status does not report the drift of " + replica.name);
  }
}
