package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every relative link in the manual leads to an existing file and heading. */
final class ManualLinksTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern RUNBOOK_LINK =
      Pattern.compile("runbook_url: .*/docs/when-something-breaks\\.md#([\\w-]+)");
  private static final Pattern SECTION_IN_MESSAGE =
      Pattern.compile("['\"]([A-Z][\\w -]+)\\\\?['\"] in (?:the manual's |docs/)([\\w-]+\\.md)");
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("]\\((?![a-z]+:)([^)#]*)(?:#([^)]*))?\\)");

  @Test
  void allLinksResolve() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String directory : List.of(".", "docs", "deploy", "deploy/helm/sentinel-ha", "examples")) {
      try (Stream<Path> files = Files.list(ROOT.resolve(directory))) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
    }

    assertThat(pages).contains(ROOT.resolve("docs/failover.md"));
    assertThat(broken).isEmpty();
  }

  @Test
  void everyAlertLinksToAnEntryOfTheManual() throws IOException {
    String rules = Files.readString(ROOT.resolve("deploy/rules.yml"));
    List<String> entries = anchors(ROOT.resolve("docs/when-something-breaks.md"));

    assertThat(Stream.of(rules.split("- alert: ")).skip(1))
        .isNotEmpty()
        .allSatisfy(alert -> {
          Matcher link = RUNBOOK_LINK.matcher(alert);
          assertThat(link.find()).isTrue();
          assertThat(entries).contains(link.group(1));
        });
  }

  @Test
  void everySectionThatAMessageNamesExists() throws IOException {
    List<MatchResult> references = new ArrayList<>();
    for (String module :
        List.of(
            "sentinel-engine", "sentinel-core", "sentinel-cli", "proxy", "replication-server")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String joined = Files.readString(file).replaceAll("\"\\s+\\+ \"", "");
          SECTION_IN_MESSAGE.matcher(joined).results().forEach(references::add);
        }
      }
    }

    assertThat(references)
        .isNotEmpty()
        .allSatisfy(reference ->
            assertThat(prose(ROOT.resolve("docs").resolve(reference.group(2))))
                .as(reference.group())
                .contains("# " + reference.group(1) + "\n"));
  }

  @Test
  void missingFilesAndHeadingsAreReported(@TempDir Path directory) throws IOException {
    Path page = directory.resolve("page.md");
    Files.writeString(
        page,
        """
        ## 1. A `heading`
        [a](#1-a-heading) [b](page.md#comment) [c](gone.md) [d](https://example.org)
        ```
        # comment
        ```
        """);

    assertThat(brokenLinks(page)).containsExactly("](page.md#comment)", "](gone.md)");
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    Matcher link = RELATIVE_LINK.matcher(prose(page));
    while (link.find()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      String anchor = link.group(2);
      if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
        broken.add(link.group());
      }
    }
    return broken;
  }

  /** Derives anchors from headings as GitHub does. */
  private static List<String> anchors(Path page) throws IOException {
    return prose(page)
        .lines()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip())
        .map(heading -> heading.replace(' ', '-'))
        .toList();
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}
