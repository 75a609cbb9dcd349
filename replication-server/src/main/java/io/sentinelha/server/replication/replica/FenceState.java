package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.file.BoundedFiles;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.AtomicFileOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable fence of a replica. A fenced replica takes no data from its master, so that its
 * offset stays fixed while a supervisor selects the new master. The file {@code replication.fence}
 * records the highest epoch in which it was fenced, and whether it still is.
 */
final class FenceState {

  private static final Logger log = LoggerFactory.getLogger(FenceState.class);

  private static final Pattern TEXT = Pattern.compile("epoch (\\d{1,19})\nfenced (yes|no)\n");

  private final Persistence persistence;
  private long epoch;
  private boolean isFenced;

  FenceState(Persistence persistence) {
    this.persistence = persistence;
  }

  /** Lifts a restored fence if this server starts as a master. */
  void start(boolean isReplica) {
    if (!isFenced) {
      return;
    }
    if (isReplica) {
      log.warn(
          "this replica was fenced in epoch {} and does not replicate until it receives REPLICAOF",
          epoch);
    } else {
      log.warn("the fence of epoch {} is lifted: no replicaof is configured", epoch);
      lift();
    }
  }

  private Path path() {
    return persistence.directory().resolve("replication.fence");
  }

  /** Restores the fence. Throws {@link IllegalArgumentException} if it is unreadable. */
  void read() {
    if (!Files.exists(path())) {
      return;
    }
    Matcher lines;
    try {
      lines = TEXT.matcher(BoundedFiles.text(path()));
    } catch (IOException e) {
      throw new IllegalArgumentException(path() + " " + IoReason.unreadable(e), e);
    }
    if (!lines.matches()) {
      throw new IllegalArgumentException(
          path() + " is corrupt. If no failover is in progress, delete the file and start again");
    }
    epoch = Long.parseLong(lines.group(1));
    isFenced = lines.group(2).equals("yes");
  }

  private void write(long inEpoch, String fenced) throws IOException {
    String text = "epoch " + inEpoch + "\nfenced " + fenced + "\n";
    AtomicFileOutput.write(path(), text.getBytes(UTF_8));
  }

  boolean isFenced() {
    return isFenced;
  }

  /** The highest epoch in which this server was fenced, or 0. */
  long epoch() {
    return epoch;
  }

  /**
   * Sets the fence, which is on disk when this returns.
   *
   * @throws IOException if the file cannot be written; the state is then unchanged
   */
  void raise(long inEpoch) throws IOException {
    write(inEpoch, "yes");
    epoch = inEpoch;
    isFenced = true;
  }

  /** Removes the fence, but remembers its epoch. */
  void lift() {
    if (!isFenced) {
      return;
    }
    isFenced = false;
    try {
      write(epoch, "no");
    } catch (IOException e) {
      log.error(
          "Cannot record that the fence of epoch {} is lifted: {}. After a restart this"
              + " server waits for REPLICAOF again",
          epoch,
          e.toString());
    }
  }
}
