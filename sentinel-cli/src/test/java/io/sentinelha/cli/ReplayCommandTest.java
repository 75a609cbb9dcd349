package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The output and exit status of {@code replay} for recordings of earlier versions. */
final class ReplayCommandTest {

  private static final String RELEASED =
      "../sentinel-core/src/test/resources/io/sentinelha/core/recorder/released/";

  @Test
  void inputsAreListedOnePerLineToTheEnd() {
    CliResult outcome = CliResult.of("replay", "--inputs", RELEASED + "0814b44");

    assertThat(outcome.status()).isZero();
    assertThat(outcome.out().lines().filter(line -> line.contains("Z < ")))
        .hasSize(528)
        .endsWith(
            "2026-12-18T16:53:02.980Z < ChannelClosed link=1 kind=\"COMMAND\" attempt=17"
                + " cause=\"REFUSED\"");
  }

  @Test
  void aRecordingOfAnotherEngineIsNotSaidToBeTheSame() {
    CliResult outcome = CliResult.of("replay", RELEASED + "fba73d48");

    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).contains("another engine recorded it", "Z < Started");
    assertThat(outcome.out().lines()).endsWith("listed, not replayed");
  }

  @Test
  void jsonHasInputsAnnouncementsAndTheSummary() {
    CliResult outcome = CliResult.of("replay", "--inputs", "--json", RELEASED + "format-3");

    assertThat(outcome.out())
        .contains(
            "\"input\":\"Started\",\"fields\":{}}",
            "\"event\":\"+switch-master\",\"details\":\"m 127.0.0.1 38563 127.0.0.1 43831\"}",
            "\"segments\":2,\"segments_not_replayed\":2,\"events\":185");
  }
}
