package io.sentinelha.it.checker.commands;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.commands.GroupConfigs.InitFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the launcher as an operator would: in a process of its own, with a profile. */
public final class OperatorShell implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  public record CommandResult(int status, String output) {}

  final Path launcher;
  private final Path directory;
  private final Consumer<String> log;
  private Optional<ServerProcess> current = Optional.empty();

  public OperatorShell(Path launcher, Path directory, Consumer<String> log) {
    this.launcher = launcher;
    this.directory = directory;
    this.log = log;
  }

  void writeLogins(String profile) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("profile"), profile),
        PosixFilePermissions.fromString("rw-------"));
    for (String user : TestPassword.USERS) {
      Files.writeString(
          directory.resolve(TestPassword.fileOf(user)), TestPassword.NEW.of(user) + "\n");
    }
  }

  /** The addresses appear only in lines that the check leaves out. */
  InitFiles init(GroupShape shape) throws IOException, InterruptedException {
    String hosts = "198.18.0.1,198.18.0.2,198.18.0.3";
    boolean isBundled = shape.isBundled() && shape.surroundings().isLossless();
    CommandResult result =
        run(
            List.of(
                "init",
                "init",
                "--hosts",
                hosts,
                "--no-tls",
                "--server",
                isBundled ? "bundled" : "redis"));
    GroupReadiness.require(result.status() == 0, "init failed: " + result.output());
    Path machine = directory.resolve("init/198.18.0.1");
    return new InitFiles(
        Files.readString(machine.resolve(isBundled ? "server.conf" : "redis.conf")),
        Files.readString(machine.resolve("sentinel.conf")));
  }

  public CommandResult run(List<String> arguments) throws IOException, InterruptedException {
    start(List.of(), arguments, Map.of());
    return finish();
  }

  /** Starts a command under a wrapper, such as prlimit, which may be empty. */
  ServerProcess start(List<String> wrapper, List<String> arguments, Map<String, String> environment)
      throws IOException {
    log.accept("$ sentinel " + String.join(" ", arguments));
    // A background job of a script inherits an ignored SIGINT.
    List<String> line = new ArrayList<>(List.of("env", "--default-signal=INT"));
    line.addAll(wrapper);
    line.add(launcher.toString());
    line.addAll(arguments);
    Path output = directory.resolve("command.out");
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(name -> name.matches("REDISCLI_AUTH|MASTER_.*|SENTINEL_ADDRESS"));
    variables.put("SENTINEL_PROFILE", directory.resolve("profile").toString());
    variables.put("TMPDIR", directory.toString());
    variables.putAll(environment);
    current = Optional.of(ServerProcess.start(builder, "command", output));
    return current.get();
  }

  String outputSoFar() throws IOException {
    return current.orElseThrow().output();
  }

  CommandResult finish() throws IOException, InterruptedException {
    ServerProcess process = current.orElseThrow();
    if (!process.endsWithin(TIMEOUT.toMillis())) {
      throw new RuleViolation("the command does not end: " + outputSoFar());
    }
    CommandResult result = new CommandResult(process.waitForEnd(), outputSoFar());
    log.accept(
        "exit status %d%n%s".formatted(result.status(), result.output().indent(4).stripTrailing()));
    return result;
  }

  @Override
  public void close() {
    current.ifPresent(ServerProcess::killBeforeChildren);
  }
}
