package io.sentinelha.core.config;

import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An auxiliary file next to the supervisor's state, such as the failover history. It is replaced
 * atomically and created with mode 0600. Its path is resolved on every access, because the
 * configuration file may be a symbolic link whose target changes.
 */
public final class OwnFile {

  private static final String DAMAGED = ".damaged";

  private final ConfigInputs sources;
  private final String suffix;

  OwnFile(ConfigInputs sources, String suffix) {
    this.sources = sources;
    this.suffix = suffix;
  }

  private Path path() throws IOException {
    return sources.auxiliaryFile(suffix);
  }

  /** The directory that contains the file. */
  public Path folder() throws IOException {
    return path().toAbsolutePath().resolveSibling("");
  }

  /** The path, for messages. */
  public String name() throws IOException {
    return path().toString();
  }

  /** The content, or empty if the file does not exist. */
  public Optional<byte[]> read() throws IOException {
    try {
      new AtomicFile(sources.files(), path()).deleteLeftovers();
      return Optional.of(sources.files().read(path()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  public void write(byte[] content) throws IOException {
    try {
      new StateWriter(sources.files()).replace(path(), content);
    } catch (StepFailed e) {
      throw new IOException(new SaveResult.Failed(e).toString(), e);
    }
  }

  /**
   * Renames the file to {@code <name>.damaged}, replacing an earlier one, and returns that path.
   */
  public String setAside() throws IOException {
    Path file = path();
    Path aside = file.resolveSibling(file.getFileName() + DAMAGED);
    sources.files().rename(file, aside);
    return aside.toString();
  }
}
