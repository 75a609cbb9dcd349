package io.sentinelha.server.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ModuleDataTest {

  /** The name "myindex00" and version 1. */
  private static final long MODULE_ID = -7266373873842204671L;

  @Test
  void theAuxiliaryDataOfAModuleIsSkippedWithAWarningThatNamesIt() throws IOException {
    byte[] file =
        RdbBuilder.version(10)
            .u8(RdbTypes.MODULE_AUX, 0x81)
            .big(MODULE_ID, 8)
            .u8(2, 2, 5)
            .string("index on title")
            .u8(0)
            .end();
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger logger = (Logger) LoggerFactory.getLogger(RdbReader.class);
    logger.setLevel(Level.WARN);
    logger.addAppender(lines);

    new RdbReader(
            RdbInput.of(new ByteArrayInputStream(file), file.length),
            new EncodingLimits(new SplittableRandom(1)))
        .read(RdbBatch::clear);

    logger.detachAppender(lines);
    logger.setLevel(null);
    assertThat(lines.list)
        .anyMatch(line -> line.getFormattedMessage().contains("module myindex00"));
  }
}
