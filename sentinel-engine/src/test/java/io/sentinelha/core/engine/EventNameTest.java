package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the manual against the engine's list of events. */
final class EventNameTest {

  @Test
  void everyEventIsDocumented() throws IOException {
    String page = Files.readString(Path.of("../docs/events.md"));

    assertThat(EventName.values())
        .allSatisfy(
            event -> assertThat(page).as("docs/events.md").contains("`" + event.wireName + "`"));
  }
}
