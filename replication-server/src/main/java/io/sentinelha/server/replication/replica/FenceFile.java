package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.server.persist.Persistence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and atomically writes {@code replication.fence}, which records the highest epoch in which
 * this replica was fenced and whether it still is.
 */
final class FenceFile {

  private static final String NAME = "replication.fence";
  private static final Pattern TEXT = Pattern.compile("epoch (\\d{1,19})\nfenced (yes|no)\n");

  /**
   * The content of the file.
   *
   * @param epoch 0 if the server has never been fenced
   * @param isFenced whether it is fenced now
   */
  record Fence(long epoch, boolean isFenced) {
    static final Fence NONE = new Fence(0, false);

    Fence lifted() {
      return new Fence(epoch, false);
    }
  }

  private final Path path;

  FenceFile(Path directory) {
    this.path = directory.resolve(NAME);
  }

  /** Throws {@link IllegalArgumentException} with a message for the user if it is unreadable. */
  Fence read() {
    if (!Files.exists(path)) {
      return Fence.NONE;
    }
    try {
      Matcher matcher = TEXT.matcher(Files.readString(path, UTF_8));
      if (matcher.matches()) {
        return new Fence(Long.parseLong(matcher.group(1)), matcher.group(2).equals("yes"));
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(path + " cannot be read: " + e, e);
    }
    throw new IllegalArgumentException(
        path + " is corrupt. If no failover is in progress, delete the file and start again");
  }

  void write(Fence fence) throws IOException {
    String text = "epoch " + fence.epoch() + "\nfenced " + (fence.isFenced() ? "yes" : "no") + "\n";
    Persistence.writeFile(path, text.getBytes(UTF_8));
  }
}
