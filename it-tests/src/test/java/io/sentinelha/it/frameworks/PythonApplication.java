package io.sentinelha.it.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.sentinelha.group.LocalGroup;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/** Runs a Python framework's producer and worker as child processes; see harness.py. */
final class PythonApplication implements Application {

  /** Debian's packages install the frameworks for this interpreter. */
  private static final String PYTHON = "/usr/bin/python3";

  private static final Path SCRIPTS = Path.of("src", "test", "resources", "frameworks");
  private static final Pattern COMPLETED = Pattern.compile("completed job (\\d+)");

  /** A logged error, or the last line of a traceback. */
  private static final Pattern ERROR =
      Pattern.compile("^(ERROR|CRITICAL) |^[\\w.]+(Error|Exception)\\b");

  private final String script;
  private final ApplicationSetup setup;
  private final JobLedger ledger;
  private final Process producer;
  private @Nullable Process worker;

  PythonApplication(String script, ApplicationSetup setup, JobLedger ledger) throws IOException {
    this.script = script;
    this.setup = setup;
    this.ledger = ledger;
    this.producer =
        command("producer")
            .redirectError(ProcessBuilder.Redirect.appendTo(setup.log().toFile()))
            .start();
  }

  private ProcessBuilder command(String role) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "proxied", setup.proxied(),
            "recipe", setup.recipe(),
            "master", LocalGroup.NAME,
            "host", ApplicationSetup.HOST,
            "ports", setup.ports(),
            "database", setup.database(),
            "job_millis", ApplicationSetup.JOB_MILLIS);
    // -B keeps compiled files out of the source tree.
    ProcessBuilder builder = new ProcessBuilder(PYTHON, "-B", script, role);
    builder.environment().put("APPLICATION_SETUP", new ObjectMapper().writeValueAsString(settings));
    return builder.directory(SCRIPTS.toFile());
  }

  @Override
  public void submit(long job) throws IOException {
    Writer jobs = producer.outputWriter(UTF_8);
    jobs.write(job + "\n");
    jobs.flush();
    String reply = producer.inputReader(UTF_8).readLine();
    if (!"ok".equals(reply)) {
      throw new IOException(reply == null ? "the producer ended; see " + setup.log() : reply);
    }
  }

  @Override
  public void startWorker() throws IOException {
    if (worker != null) {
      kill(worker);
    }
    Process started = command("worker").redirectErrorStream(true).start();
    worker = started;
    Thread reader = new Thread(() -> readOutput(started), script);
    reader.setDaemon(true);
    reader.start();
  }

  private void readOutput(Process process) {
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher completed = COMPLETED.matcher(line);
        if (completed.find()) {
          ledger.recordCompleted(Long.parseLong(completed.group(1)));
        } else if (ERROR.matcher(line).find()) {
          ledger.recordError("worker: " + line);
        }
        Files.writeString(setup.log(), line + "\n", CREATE, APPEND);
      }
    } catch (IOException e) {
      if (process.isAlive()) { // Killing it closes the stream.
        ledger.recordError("cannot copy the worker's output: " + e);
      }
    }
  }

  @Override
  public boolean isWorkerRunning() {
    return worker != null && worker.isAlive();
  }

  @Override
  public void close() {
    kill(producer);
    if (worker != null) {
      kill(worker);
    }
  }

  /** Workers run jobs in child processes, and would replace one that is killed before them. */
  private static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
