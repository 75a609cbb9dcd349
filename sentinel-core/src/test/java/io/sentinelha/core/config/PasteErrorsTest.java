package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copy-and-paste and editor errors are reported without revealing secrets. */
final class PasteErrorsTest {

  private static final String MONITOR = "sentinel monitor m 127.0.0.1 6379 2\n";

  @TempDir private Path folder;

  private String warnings(byte[] content) throws Exception {
    Path file = Files.write(folder.resolve("s.conf"), content);
    return open(file).config().warnings().toString();
  }

  private String refusal(byte[] content) throws Exception {
    Path file = Files.write(folder.resolve("s.conf"), content);
    try {
      open(file);
      return "";
    } catch (ConfigException e) {
      return e.problems().toString();
    }
  }

  private static ConfigFile open(Path file) throws ConfigException {
    return ConfigFile.open(ConfigSource.of(file.toString()), () -> "0".repeat(40));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource({
    "\u201cSecret7\u201d, typographic quotes",
    "Secret7\u00a0, (U+00A0)",
    "Secret7\u200b, (U+200B)",
    "${SECRET7}, unexpanded variable",
  })
  void aSuspiciousPasswordCausesAWarning(String password, String expected) throws Exception {
    String said = warnings(utf8(MONITOR + "sentinel auth-pass m " + password + "\n"));
    assertThat(said).contains("s.conf:2: auth-pass for 'm' ", expected);
    assertThat(said.toLowerCase(Locale.ROOT)).doesNotContain("secret7");
  }

  @Test
  void anOrdinaryPasswordIsNot() throws Exception {
    String odd = "sentinel auth-pass m \"p\u00e4ss $x {y} \u4e2d 'q'\"\n";
    assertThat(warnings(utf8(MONITOR + odd))).doesNotContain("auth-pass");
  }

  @Test
  void linesThatEndInCrAloneAreRefused() throws Exception {
    assertThat(refusal(utf8("# a comment\r" + MONITOR.replace('\n', '\r'))))
        .contains("s.conf:1: has CR line endings");
  }

  @ParameterizedTest
  @CsvSource({
    "sentinel auth-pass~m~secret7, auth-pass has",
    "sentinel auth-pass m~secret7, auth-pass has",
    "port 26379~, port has",
    "~~requirepass secret7, has"
  })
  void aNoBreakSpaceAnywhereInARejectedLineIsNamed(String line, String start) throws Exception {
    assertThat(refusal(utf8(MONITOR + line.replace('~', '\u00a0'))))
        .contains("s.conf:2: " + start + " an invisible character (U+00A0)")
        .doesNotContain("secret7");
  }

  @Test
  void aNoBreakSpaceBehindTheDirectiveIsNamedAndTheValueHidden() throws Exception {
    assertThat(refusal(utf8("requirepass\u00a0secret7\n")))
        .contains("s.conf:1: requirepass has an invisible character (U+00A0) after it")
        .doesNotContain("secret7");
  }

  @Test
  void utf16IsReportedOnce() throws Exception {
    assertThat(refusal(MONITOR.getBytes(StandardCharsets.UTF_16)))
        .endsWith("s.conf: is UTF-16: save it as UTF-8]");
  }

  @Test
  void aCommentBehindAValueIsNamed() throws Exception {
    assertThat(refusal(utf8(MONITOR + "sentinel auth-pass m secret7 # of the cache\n")))
        .contains("a comment needs a line of its own")
        .doesNotContain("secret7");
  }
}
