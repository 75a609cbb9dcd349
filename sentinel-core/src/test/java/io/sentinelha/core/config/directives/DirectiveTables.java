package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.directives.Directive.Effect;
import io.sentinelha.core.config.directives.Directive.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Prints the tables of directives in the manual, and finds directives by name. */
public final class DirectiveTables {

  private DirectiveTables() {}

  public static String toMarkdown() {
    List<Directive> directives = Directives.all();
    StringBuilder page = new StringBuilder();
    List<Directive> cluster = directives.stream().filter(Directive::isAboutCluster).toList();
    List<Directive> others = directives.stream().filter(d -> !d.isAboutCluster()).toList();
    table(page, "About one master", directives, Scope.PRIMARY);
    table(page, "About this supervisor", directives, Scope.SENTINEL);
    table(page, "About the process", others, Scope.SERVER);
    table(page, "About the cluster", cluster, Scope.SERVER);
    refused(page, directives);
    ineffective(page, directives);
    return page.toString();
  }

  private static void table(
      StringBuilder page, String title, List<Directive> directives, Scope scope) {
    page.append("## ").append(title).append("\n\n");
    page.append("| line | default | meaning | in Redis |\n| --- | --- | --- | --- |\n");
    for (Directive directive : directives) {
      if (directive.scope() == scope && acts(directive)) {
        row(page, directive);
      }
    }
    page.append('\n');
  }

  private static boolean acts(Directive directive) {
    return directive.effect() == Effect.LIKE_REDIS || directive.effect() == Effect.OWN;
  }

  private static void row(StringBuilder page, Directive directive) {
    String aliases =
        directive.aliases().isEmpty() ? "" : "; also " + String.join(", ", directive.aliases());
    cell(page, code(directive.form()));
    cell(page, directive.defaultValue().isEmpty() ? "" : code(directive.defaultValue()));
    cell(page, directive.description() + aliases);
    cell(page, directive.effect() == Effect.OWN ? "no" : "yes");
    page.append("|\n");
  }

  private static void refused(StringBuilder page, List<Directive> directives) {
    page.append("## Refused for now\n\n| line | accepted value | meaning |\n| --- | --- | --- |\n");
    for (Directive directive : directives) {
      if (directive.effect() == Effect.REFUSED) {
        cell(page, code(directive.form()));
        cell(page, directive.defaultValue().isEmpty() ? "" : code(directive.defaultValue()));
        cell(page, directive.description());
        page.append("|\n");
      }
    }
    page.append('\n');
  }

  private static void ineffective(StringBuilder page, List<Directive> directives) {
    page.append(
        "## Accepted without effect\n\nTwo values stop the start, because they promise a protection: a `socket-mark-id`\n");
    page.append(
        "other than 0, and `tls-cluster yes` in a cluster without `tls-replication yes`.\n\n| subject | directives |\n| --- | --- |\n");
    Map<String, List<String>> byTopic = new TreeMap<>();
    for (Directive directive : directives) {
      if (directive.effect() == Effect.NONE) {
        byTopic
            .computeIfAbsent(directive.description(), topic -> new ArrayList<>())
            .add(code(directive.name()));
      }
    }
    byTopic.forEach((topic, names) -> {
      cell(page, topic);
      cell(page, String.join(", ", names));
      page.append("|\n");
    });
  }

  private static void cell(StringBuilder page, String text) {
    page.append("| ").append(text.replace("|", "\\|")).append(' ');
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  /** A directive by name or alias: in any case, with or without "sentinel". */
  public static Optional<Directive> find(String name) {
    String word = name.toLowerCase(Locale.ROOT).replaceFirst("^sentinel\\s+", "").strip();
    return Directives.all().stream()
        .filter(d -> d.name().equals(word) || d.aliases().contains(word))
        .findFirst();
  }
}
