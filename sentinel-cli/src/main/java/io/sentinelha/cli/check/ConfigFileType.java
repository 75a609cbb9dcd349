package io.sentinelha.cli.check;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The kinds of file that check-config validates. */
enum ConfigFileType {
  SENTINEL,
  SERVER,
  PROXY,
  ACL;

  /**
   * Decides by the directives that only a proxy or a supervisor has, then by name, then by the
   * other lines.
   */
  static ConfigFileType detect(Path file, List<String> lines) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    List<String> directives =
        lines.stream()
            .filter(line -> !ConfigLines.isBlankOrComment(line))
            .map(line ->
                ConfigLint.visiblePart(ConfigTokens.toAnyText(line).strip().split("\\s", 2)[0])
                    .toLowerCase(Locale.ROOT))
            .toList();
    if (!directives.contains("sentinel")
        && (directives.contains("master")
            || directives.contains("sentinels")
            || name.equals("proxy.conf"))) {
      return PROXY;
    }
    if (directives.stream().anyMatch(ConfigFileType::isSupervisorOnly)) {
      return SENTINEL;
    }
    boolean hasOnlyUsers =
        !directives.isEmpty() && directives.stream().allMatch(Directive.USER::equals);
    if (name.endsWith(".acl") || (hasOnlyUsers && !name.endsWith(".conf"))) {
      return ACL;
    }
    if (name.contains("sentinel")) {
      return SENTINEL;
    }
    return name.contains("redis")
            || name.contains("valkey")
            || directives.stream().anyMatch(Directives::isIneffective)
        ? SERVER
        : SENTINEL;
  }

  private static boolean isSupervisorOnly(String directive) {
    return directive.equals("sentinel")
        || Directive.isClusterName(directive)
        || directive.startsWith("metrics-");
  }
}
