package io.sentinelha.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DescriptorTableTest {

  @ParameterizedTest
  @CsvSource({"1024, false", "10032, false", "65535, true"})
  void aLowSoftLimitIsLeftToTheClients(int soft, boolean expected) {
    String limits =
        "Max processes   96000  96000   processes\nMax open files  " + soft + "  524288  files\n";

    assertThat(DescriptorTable.isAmple(limits)).isEqualTo(expected);
  }
}
