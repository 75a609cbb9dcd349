package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.testkit.FirstTier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks the table in THIRD-PARTY-LICENSES against the classes in the runnable jar. */
@FirstTier
final class ThirdPartyLicensesTest {

  @Test
  void theListNamesExactlyTheBundledLibraries() throws IOException {
    List<String> listed =
        Files.readAllLines(CheckedCommand.ROOT.resolve("THIRD-PARTY-LICENSES")).stream()
            .filter(line -> line.contains(" | "))
            .map(line -> line.substring(line.lastIndexOf('|') + 1).strip())
            .toList();
    List<String> classes = thirdPartyClasses();

    assertThat(classes).isNotEmpty();
    assertThat(classes.stream().filter(c -> listed.stream().noneMatch(p -> covers(p, c))).limit(10))
        .as("classes of libraries that must be added to THIRD-PARTY-LICENSES")
        .isEmpty();
    assertThat(listed.stream().filter(p -> classes.stream().noneMatch(c -> covers(p, c))))
        .as("entries of THIRD-PARTY-LICENSES that are no longer in the jar")
        .isEmpty();
  }

  /** A library that is shaded into another has its own licence, so it needs its own entry. */
  private static boolean covers(String prefix, String path) {
    return path.startsWith(prefix) && prefix.contains("/shaded/") == path.contains("/shaded/");
  }

  private static List<String> thirdPartyClasses() throws IOException {
    try (ZipFile jar =
        new ZipFile(CheckedCommand.ROOT.resolve("sentinel-cli/target/sentinel.jar").toFile())) {
      return jar.stream()
          .map(ZipEntry::getName)
          .map(name -> name.replaceFirst("^META-INF/versions/\\d+/", ""))
          .filter(name -> name.endsWith(".class") && !name.startsWith("io/sentinelha/"))
          .toList();
    }
  }
}
