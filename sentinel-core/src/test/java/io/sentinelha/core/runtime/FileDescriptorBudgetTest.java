package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileDescriptorBudgetTest {

  @Test
  void clientsGetWhatIsConfiguredIfThereIsEnough() {
    assertThat(FileDescriptorBudget.clients(10_000, 1, 20_000)).isEqualTo(10_000);
    assertThat(FileDescriptorBudget.clients(10_000, 1, Long.MAX_VALUE)).isEqualTo(10_000);
  }

  @Test
  void someFilesAreLeftForStateAndLinks() {
    assertThat(FileDescriptorBudget.clients(10_000, 0, 1_024)).isEqualTo(896);
    assertThat(FileDescriptorBudget.clients(10_000, 10, 1_024)).isEqualTo(816);
  }

  @Test
  void oneClientIsAlwaysLetIn() {
    assertThat(FileDescriptorBudget.clients(10_000, 100, 256)).isEqualTo(1);
  }

  @Test
  void theLimitFitsAnInt() {
    assertThat(FileDescriptorBudget.clients(Long.MAX_VALUE, 0, Long.MAX_VALUE))
        .isEqualTo(Integer.MAX_VALUE);
  }
}
