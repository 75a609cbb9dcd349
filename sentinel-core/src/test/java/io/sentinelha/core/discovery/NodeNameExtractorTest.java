package io.sentinelha.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NodeNameExtractorTest {

  private final NodeNameExtractor sieve = new NodeNameExtractor();

  @Test
  void namesAreSortedAndDistinct() throws IOException {
    assertThat(sieve.names(List.of("s@b.c", "s@a.c", "s@b.c"), NodeName::parse))
        .hasToString("[s@a.c, s@b.c]");
  }

  @Test
  void anInvalidNameIsSkippedAndLoggedOnce() throws IOException {
    try (LogLines log = new LogLines()) {
      for (int i = 0; i < 3; i++) {
        assertThat(sieve.names(List.of("s@a.b", "s@\n" + "x".repeat(999)), NodeName::parse))
            .hasToString("[s@a.b]");
      }
      assertThat(log.all()).singleElement().asString().hasSizeLessThan(600).doesNotContain("\n");
    }
  }

  @Test
  void aResultWithOnlyInvalidNamesIsAnError() {
    assertThatThrownBy(() -> sieve.names(List.of("nonsense"), NodeName::parse))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("it has no '@'");
  }

  @Test
  void namesAndLogLinesAreLimited() throws IOException {
    List<String> endless = IntStream.range(0, 5_000).mapToObj(i -> "s" + i + "@a.b").toList();
    List<String> nonsense = IntStream.range(0, 5_000).mapToObj(i -> "s" + i).toList();
    assertThat(sieve.names(endless, NodeName::parse)).hasSize(NodeNameExtractor.MAX_NAMES);
    try (LogLines log = new LogLines()) {
      assertThatThrownBy(() -> sieve.names(nonsense, NodeName::parse))
          .isInstanceOf(IOException.class);
      assertThat(log.all()).hasSizeBetween(40, 51);
    }
  }
}
