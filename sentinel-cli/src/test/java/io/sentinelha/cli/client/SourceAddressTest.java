package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the logins of --source-profile go, whatever a proxy reports as the source. */
final class SourceAddressTest {

  @TempDir private Path directory;

  private String addressFor(String line, String reported, boolean areSentinels) throws IOException {
    Path profile = Files.writeString(directory.resolve("profile"), "password secret\n" + line);
    return SupervisorClient.ofSource(Optional.of(profile), reported, areSentinels).address();
  }

  @Test
  void theProfilesSupervisorsReplaceTheReportedOnes() throws IOException {
    assertThat(addressFor("supervisors old.test:26379", "other.test:26379", true))
        .isEqualTo("old.test:26379");
  }

  @Test
  void aReportedLoneServerMustBeListed() throws IOException {
    assertThat(addressFor("supervisors old.test:6379", "old.test:6379", false))
        .isEqualTo("old.test:6379");
    assertThatExceptionOfType(CommandFailedException.class)
        .isThrownBy(() -> addressFor("supervisors old.test:26379", "other.test:6379", false))
        .satisfies(e -> assertThat(e.text()).contains("other.test:6379", "does not list it"));
  }

  @Test
  void aProfileWithoutAddressesFollowsTheReport() throws IOException {
    assertThat(addressFor("", "old.test:6379", false)).isEqualTo("old.test:6379");
  }
}
