package io.sentinelha.core.status.health;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.StockView.UntrustedFile;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Reports the append-only files of a lossless group that the supervisors may not check or repair.
 */
final class UntrustedFileFindings {

  private UntrustedFileFindings() {}

  /** One finding for each refused command, because one change of the user ends it everywhere. */
  static List<Finding> of(MasterFacts facts) {
    List<UntrustedFile> files =
        facts.master().stock().stream().flatMap(stock -> stock.untrustedFiles().stream()).toList();
    return files.stream()
        .map(UntrustedFile::refusedCommand)
        .distinct()
        .map(command ->
            FindingCode.LOSSLESS_INACTIVE
                .warning(text(command, files), remedy(facts.commands(), command))
                .about(command))
        .toList();
  }

  private static String text(String command, List<UntrustedFile> files) {
    String servers =
        files.stream()
            .filter(file -> file.refusedCommand().equals(command))
            .map(file -> file.server().toString())
            .collect(Collectors.joining(", "));
    return ("the supervisors cannot run %s on %s, so the append-only file there may lack"
            + " acknowledged writes after a power cut")
        .formatted(command, servers);
  }

  private static Remedy remedy(RemedyCommands commands, String command) {
    String rule = "+" + command.toLowerCase(Locale.ROOT).replace(' ', '|');
    String user = commands.nodeLogin().user().orElse(AclRules.DEFAULT_USER);
    String renamed =
        "if the command is renamed, give the supervisors that rename-command; otherwise ";
    // Any client may be the default user, and the settings hold passwords.
    return user.equals(AclRules.DEFAULT_USER)
        ? Remedy.of(renamed + "give them a user of their own that also has " + rule)
        : Remedy.of(renamed + "allow it: ").then(commands.sentinel("set-user", user, rule));
  }
}
