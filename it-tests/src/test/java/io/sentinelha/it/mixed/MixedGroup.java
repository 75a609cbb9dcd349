package io.sentinelha.it.mixed;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A master, two replicas, and three supervisors that mix Sentinel HA and redis-sentinel. */
final class MixedGroup implements AutoCloseable {

  /**
   * With one second, redis-sentinel sometimes fails over a healthy new master. It may wait a second
   * before it connects to that master, but counts the timeout from the switch and keeps its peers'
   * down reports about the old master.
   */
  private static final int DOWN_AFTER_MILLIS = 2_000;

  private static final int LONG_MILLIS = 90_000;

  /** What all supervisors say about the primary. */
  record Agreement(int port, long configEpoch) {}

  private final ProcessGroup group;
  private final Path directory;
  private final List<SupervisorKind> kinds;

  private MixedGroup(ProcessGroup group, Path directory, List<SupervisorKind> kinds) {
    this.group = group;
    this.directory = directory;
    this.kinds = new ArrayList<>(kinds);
  }

  /** Returns when the supervisors have discovered all nodes. */
  static MixedGroup start(Path directory, List<SupervisorKind> kinds) throws IOException {
    List<List<String>> commands = kinds.stream().map(SupervisorKind::command).toList();
    MixedGroup group =
        new MixedGroup(
            Product.group(DOWN_AFTER_MILLIS).supervisors(commands).start(directory),
            directory,
            kinds);
    for (int i : group.all().toArray()) {
      group.shortenPeriods(i);
    }
    return group;
  }

  /** redis-sentinel notices a former master at its next INFO, and demotes it four hellos later. */
  private void shortenPeriods(int index) throws IOException {
    Query.ok(
        supervisor(index).port,
        "SENTINEL",
        "DEBUG",
        "info-period",
        "1000",
        "publish-period",
        "500");
  }

  IntStream all() {
    return IntStream.range(0, kinds.size());
  }

  SupervisorKind kind(int index) {
    return kinds.get(index);
  }

  /** The first supervisor of a kind. */
  int first(SupervisorKind kind) {
    return kinds.indexOf(kind);
  }

  ServerProcess supervisor(int index) {
    return group.supervisors().get(index);
  }

  ServerProcess master() {
    return group.primary();
  }

  Path conf(int index) {
    return directory.resolve("supervisor" + index).resolve("sentinel.conf");
  }

  /** Sends a command and returns its reply as text. */
  String line(int index, String... words) throws IOException {
    return Query.text(supervisor(index).port, words);
  }

  String idOf(int index) throws IOException {
    return line(index, "SENTINEL", "MYID");
  }

  Map<String, String> masterFields(int index) throws IOException {
    return Query.master(supervisor(index).port);
  }

  /** One field of every entry of SENTINEL SENTINELS or SENTINEL REPLICAS. */
  List<String> each(int index, String list, String field) throws IOException {
    return Query.entries(supervisor(index).port, "SENTINEL", list, ProcessGroup.NAME).stream()
        .map(fields -> fields.getOrDefault(field, ""))
        .toList();
  }

  /**
   * Makes one supervisor the only one that can mark the master as objectively down. The seconder
   * confirms that the master is down, but cannot reach its own quorum. The third supervisor notices
   * nothing and only votes.
   */
  void onlyLeader(int leader, int seconder) throws IOException {
    for (int i : all().filter(i -> i != leader).toArray()) {
      int port = supervisor(i).port;
      Query.ok(port, "SENTINEL", "SET", ProcessGroup.NAME, "quorum", "3");
      if (i != seconder) {
        Query.ok(port, "SENTINEL", "SET", ProcessGroup.NAME, "down-after-milliseconds", "600000");
      }
    }
  }

  /** Waits until all supervisors report the same new master and config epoch. */
  Agreement awaitAgreement(int former) {
    List<Agreement> answers = new ArrayList<>();
    Await.until(
        "all supervisors report the same new master",
        LONG_MILLIS,
        () -> {
          answers.clear();
          for (int i : all().toArray()) {
            Map<String, String> fields = masterFields(i);
            answers.add(
                new Agreement(
                    Integer.parseInt(fields.getOrDefault("port", "0")),
                    Long.parseLong(fields.getOrDefault("config-epoch", "-1"))));
          }
          return answers.stream().distinct().count() == 1 && answers.get(0).port != former;
        });
    group.primaryIs(answers.get(0).port);
    return answers.get(0);
  }

  /** Waits until all replicas, the former master included, follow the present primary. */
  void awaitHealthy() {
    group.awaitHealthy(LONG_MILLIS);
  }

  /** The current length of each supervisor's log. */
  List<Integer> mark() throws IOException {
    List<Integer> marks = new ArrayList<>();
    for (ServerProcess supervisor : group.supervisors()) {
      marks.add(supervisor.output().length());
    }
    return marks;
  }

  /** The supervisors that have logged the text since a {@link #mark}. */
  List<Integer> supervisorsThatLogged(String words, List<Integer> since) throws IOException {
    List<Integer> found = new ArrayList<>();
    for (int i : all().toArray()) {
      if (supervisor(i).output().substring(since.get(i)).contains(words)) {
        found.add(i);
      }
    }
    return found;
  }

  /** Stops a supervisor cleanly and starts the other implementation on its configuration file. */
  void replace(int index) throws IOException, InterruptedException {
    SupervisorKind next = kind(index).other();
    group.replaceSupervisor(index, next.command());
    kinds.set(index, next);
    Await.until(
        "the other kind answers",
        LONG_MILLIS,
        () -> {
          if (!supervisor(index).isAlive()) {
            throw new AssertionError("the supervisor exited: " + supervisor(index).output());
          }
          return line(index, "PING").equals("PONG");
        });
    shortenPeriods(index);
  }

  @Override
  public void close() {
    group.close();
  }
}
