package io.sentinelha.core.discovery;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Captures the log lines of discovery. */
final class LogLines implements AutoCloseable {

  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("discovery");

  LogLines() {
    logged.start();
    logger.addAppender(logged);
    logger.setAdditive(false);
  }

  /** Each line, followed by its key-value pairs. */
  List<String> all() {
    return new ArrayList<>(logged.list)
        .stream().map(line -> line.getMessage() + " " + line.getKeyValuePairs()).toList();
  }

  @Override
  public void close() {
    logger.detachAppender(logged);
    logger.setAdditive(true);
  }
}
