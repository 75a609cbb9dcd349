package io.sentinelha.server.memory;

import io.sentinelha.server.ServerMain;
import io.sentinelha.testkit.ForkedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts a server that, as under the launcher, exits when its heap runs out. */
final class SmallServer {

  /** A full heap makes some commands slow. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private SmallServer() {}

  static ForkedServer start(int megabytes, Path directory, String... more) throws IOException {
    Files.createDirectories(directory);
    List<String> arguments =
        new ArrayList<>(
            List.of("--dir", directory.toString(), "--save", "", "--enable-debug-command", "yes"));
    arguments.addAll(List.of("--repl-diskless-sync-delay", "0", "--appendfsync", "no"));
    arguments.addAll(List.of(more));
    List<String> options =
        List.of(
            "-Xmx" + megabytes + "m",
            "-XX:+Use" + System.getProperty("memory.gc", "G1") + "GC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dlogback.configurationFile=logback-forked.xml",
            "-XX:TieredStopAtLevel=" + (megabytes > 128 ? 4 : 1));
    return ForkedServer.java(
        options, ServerMain.class, directory, arguments.toArray(String[]::new));
  }
}
