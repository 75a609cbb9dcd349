package io.sentinelha.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Redis or Valkey server to compare the product with. Mark its test {@link NeedsRedis}. */
public final class RealServer extends ForkedServer {

  private RealServer(List<String> command, Path directory) throws IOException {
    super(command, directory.resolve("redis.log"));
  }

  /** Starts the redis-server on the PATH. It loads the files in the directory and never saves. */
  public static RealServer start(Path directory, String... options) throws IOException {
    return start(ServerBinary.REDIS, directory, options);
  }

  /** Like {@link #start(Path, String...)}, with the given program. */
  public static RealServer start(ServerBinary binary, Path directory, String... options)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(binary.path(), "--dir", directory.toString()));
    command.addAll(List.of("--bind", "127.0.0.1", "--save", "", "--enable-debug-command", "yes"));
    command.addAll(List.of(options));
    return new RealServer(command, directory);
  }

  /** Starts the redis-server on the PATH from a configuration file, overriding only its port. */
  public static RealServer of(Path file, Path directory) throws IOException {
    return new RealServer(List.of(ServerBinary.REDIS.path(), file.toString()), directory);
  }
}
