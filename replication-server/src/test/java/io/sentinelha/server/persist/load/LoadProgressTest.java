package io.sentinelha.server.persist.load;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class LoadProgressTest {

  private static final long MB = 1 << 20;

  @Test
  void theLogShowsTheProgressOverAllFilesEveryFiveSeconds() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger logger = (Logger) LoggerFactory.getLogger(LoadProgress.class);
    logger.setLevel(Level.INFO);
    logger.addAppender(lines);

    LoadProgress progress = new LoadProgress();
    progress.begin(0, 100 * MB);
    progress.beginFile(60 * MB);
    progress.read(25 * MB);
    progress.loaded(7);
    progress.logIfDue("Test", 4_900);
    progress.logIfDue("Test", 5_000);
    progress.beginFile(40 * MB);
    progress.read(20 * MB);
    progress.logIfDue("Test", 9_900);
    progress.logIfDue("Test", 10_000);
    progress.end();
    progress.logIfDue("Test", 20_000);

    logger.detachAppender(lines);
    logger.setLevel(null);
    assertThat(lines.list)
        .map(ILoggingEvent::getFormattedMessage)
        .filteredOn(line -> line.startsWith("Test"))
        .containsExactly(
            "Test: 7 keys, 25 MB of 100 MB (25%), about 15 s left",
            "Test: 7 keys, 80 MB of 100 MB (80%), about 3 s left");
  }
}
