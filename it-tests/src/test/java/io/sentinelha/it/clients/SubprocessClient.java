package io.sentinelha.it.clients;

import io.sentinelha.group.GroupSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.ObjectMapper;

/**
 * Adapts a library that runs in a child process. The child reads one command per line and replies
 * with one line: {@code ok}, {@code value X}, {@code none} or {@code error WHY}.
 */
final class SubprocessClient implements SentinelClient {

  private static final int ANSWER_SECONDS = 60;

  private final Process process;
  private final Writer commands;
  private final BlockingQueue<String> answers = new ArrayBlockingQueue<>(16);

  private SubprocessClient(Process process) {
    this.process = process;
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    Thread reader = new Thread(this::readAnswers, "answers");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * Starts the program with the setup as its last argument, in JSON, and waits until it connects.
   */
  static SubprocessClient start(List<String> program, Path directory, ClientSetup setup)
      throws IOException {
    List<String> command = new ArrayList<>(program);
    command.add(new ObjectMapper().writeValueAsString(document(setup)));
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    SubprocessClient client = new SubprocessClient(process);
    try {
      client.expect("ok");
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  private static Map<String, Object> document(ClientSetup setup) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", setup.name());
    document.put("supervisors", setup.supervisors());
    document.put("readFromReplicas", setup.readFrom() == ReadFrom.REPLICAS);
    Optional<GroupSettings.Secrets> secrets = setup.secrets();
    secrets.ifPresent(s -> document.put("supervisorPassword", s.supervisor()));
    secrets.ifPresent(s -> document.put("serverPassword", s.server()));
    document.put("host", setup.host());
    setup
        .encryption()
        .ifPresent(e -> {
          document.put("user", e.user());
          document.put("authority", e.authority().toAbsolutePath().toString());
        });
    return document;
  }

  private void readAnswers() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        answers.put(line);
      }
      answers.put("error the program ended");
    } catch (IOException | InterruptedException e) {
      Thread.currentThread().interrupt(); // The client was closed.
    }
  }

  @Override
  public void write(String key, String value) throws IOException {
    sendCommand("write " + key + " " + value);
    expect("ok");
  }

  @Override
  public Optional<String> read(String key) throws IOException {
    sendCommand("read " + key);
    String answer = answer();
    return answer.equals("none") ? Optional.empty() : Optional.of(value(answer));
  }

  @Override
  public boolean hasCachedMaster(int master) throws IOException {
    sendCommand("believed");
    return value(answer()).equals(Integer.toString(master));
  }

  private static String value(String answer) throws IOException {
    String mark = "value ";
    if (!answer.startsWith(mark)) {
      throw new IOException(answer);
    }
    return answer.substring(mark.length());
  }

  private void sendCommand(String line) throws IOException {
    commands.write(line + "\n");
    commands.flush();
  }

  private void expect(String wanted) throws IOException {
    String answer = answer();
    if (!answer.equals(wanted)) {
      throw new IOException(answer);
    }
  }

  private String answer() throws IOException {
    try {
      String answer = answers.poll(ANSWER_SECONDS, TimeUnit.SECONDS);
      if (answer == null) {
        throw new IllegalStateException("the library did not reply in time");
      }
      return answer;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
