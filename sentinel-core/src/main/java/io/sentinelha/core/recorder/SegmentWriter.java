package io.sentinelha.core.recorder;

import io.sentinelha.resp.file.WriterThreads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that writes buffered records to the segment files. */
final class SegmentWriter {

  private static final Logger log = LoggerFactory.getLogger(Recorder.class);

  private final RecordBuffer buffer;
  private final SegmentDirectory directory;
  private final LongConsumer onWritten;
  private final Thread thread = new Thread(this::run, "recorder");

  SegmentWriter(RecordBuffer buffer, SegmentDirectory directory, LongConsumer onWritten) {
    this.buffer = buffer;
    this.directory = directory;
    this.onWritten = onWritten;
    thread.setDaemon(true); // A hanging disk must not keep the process from ending.
  }

  void start() {
    thread.start();
  }

  private void run() {
    try (directory) {
      while (!buffer.isDone()) {
        write(buffer.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      log.atError()
          .addKeyValue("file", directory.file())
          .addKeyValue("reason", e.getMessage())
          .log(
              "the recorder has stopped; the supervisor keeps running. Free disk space or fix the"
                  + " directory, then restart the supervisor to record again");
    } finally {
      buffer.close();
    }
  }

  /** Combines the records of each segment into one write. */
  private void write(List<RecordBuffer.Part> parts) throws IOException {
    ByteArrayOutputStream together = new ByteArrayOutputStream();
    for (RecordBuffer.Part part : parts) {
      if (part.beginsSegment()) {
        write(together);
        directory.begin();
      }
      together.writeBytes(part.bytes());
    }
    write(together);
  }

  private void write(ByteArrayOutputStream together) throws IOException {
    if (together.size() > 0) {
      directory.write(together.toByteArray());
      onWritten.accept(together.size());
      together.reset();
    }
  }

  void awaitEnd() {
    WriterThreads.awaitEnd(thread);
  }

  void awaitEnd(long timeoutMillis) throws InterruptedException {
    thread.join(timeoutMillis);
  }
}
