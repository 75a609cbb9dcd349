package io.sentinelha.cli.check;

import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.config.ProxyConfigException;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Validates a redis.conf, a proxy.conf or an ACL file with the code that loads it at startup. */
final class FileChecks {

  private static final String HOST_DEPENDENT = ".*: (dir: |include: cannot be read).*";

  private FileChecks() {}

  static ConfigReport redisConf(String file, boolean elsewhere) {
    ServerConfig config = ServerConfig.of(List.of(file));
    List<String> notes = new ArrayList<>();
    config.warnings().forEach(warning -> notes.add("warning: " + warning));
    if (config.word("tls-replication").filter("yes"::equalsIgnoreCase).isPresent()
        && config.word("tls-port").orElse("0").equals("0")) {
      notes.add(
          "warning: "
              + file
              + ": tls-replication needs tls-port, or no replica can connect once this node is the master");
    }
    if (Files.isRegularFile(Path.of(file))) { // A pipe has been read already.
      notes.addAll(IncludeChecks.of(file));
    }
    List<String> errors = new ArrayList<>();
    try {
      Set<String> ignored = DataServer.check(config, !elsewhere);
      if (!ignored.isEmpty()) {
        notes.add(
            "note: accepted but without effect on the bundled server: "
                + String.join(", ", ignored));
      }
    } catch (ServerConfigException e) {
      for (String problem : e.problems()) {
        if (elsewhere && problem.matches(HOST_DEPENDENT)) {
          notes.add("warning: " + problem);
        } else {
          errors.add(problem);
        }
      }
    }
    return new ConfigReport(errors, notes, "configures a data server");
  }

  static ConfigReport proxyConf(String file, boolean elsewhere) {
    try {
      ProxyConfig config =
          elsewhere ? ProxyConfig.readElsewhere(file) : ProxyConfig.of(List.of(file));
      List<String> warnings = config.warnings().stream().map(text -> "warning: " + text).toList();
      return new ConfigReport(
          List.of(),
          warnings,
          "configures a proxy\n  " + String.join("\n  ", config.describeMasters()));
    } catch (ProxyConfigException e) {
      return ConfigReport.failed(String.valueOf(e.getMessage()).lines().toList());
    }
  }

  /** The two daemons have different commands, and only a supervisor has SENTINEL. */
  static ConfigReport aclFile(Path file, List<String> lines) {
    List<String> warnings = new ArrayList<>();
    int users = 0;
    boolean isForSupervisor = false;
    for (int i = 0; i < lines.size(); i++) {
      if (ConfigLines.isBlankOrComment(lines.get(i))) {
        continue;
      }
      users++;
      String origin = "warning: " + file + ":" + (i + 1) + ": user ";
      for (String rule : ConfigTokens.toAnyText(lines.get(i)).split(" ")) {
        isForSupervisor |= rule.matches("(?i)\\(?[+-]sentinel\\b.*");
        ConfigLint.inValue(rule.replaceFirst("^>", ""))
            .ifPresent(text -> warnings.add(origin + text));
      }
    }
    try {
      if (isForSupervisor) {
        SentinelConfig.checkAclFile(file);
      } else {
        DataServer.check(ServerConfig.of(List.of("--aclfile", file.toString())), true);
      }
    } catch (ServerConfigException | IllegalArgumentException e) {
      // The message is that of ACL LOAD: all errors on one line, and a closing remark.
      String errors =
          String.valueOf(e.getMessage()).replaceFirst("\\. WARNING: ACL errors detected.*", "");
      return ConfigReport.failed(
          errors.replace(". " + file + ":", "\n" + file + ":").lines().toList());
    }
    String daemon = isForSupervisor ? "supervisor" : "data server";
    String summary = "defines " + users + (users == 1 ? " user" : " users") + " for a " + daemon;
    return new ConfigReport(List.of(), warnings, summary);
  }
}
