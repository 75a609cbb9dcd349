package io.sentinelha.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.Layout;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Appends log messages to a file and reopens it for each message, as Redis does, so log rotation
 * needs no signal. A message that cannot be written is dropped.
 */
final class LogFileAppender extends AppenderBase<ILoggingEvent> {

  private final Path file;
  private final Layout<ILoggingEvent> layout;

  LogFileAppender(Path file, Layout<ILoggingEvent> layout) {
    this.file = file;
    this.layout = layout;
  }

  @Override
  protected void append(ILoggingEvent event) {
    try {
      write(layout.doLayout(event));
    } catch (IOException e) {
      addError("cannot write to " + file, e);
    }
  }

  /** Appends a text. Writing an empty text checks that the file is writable. */
  void write(String text) throws IOException {
    // Not a FileChannel, which would drop the message of an interrupted thread.
    try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
