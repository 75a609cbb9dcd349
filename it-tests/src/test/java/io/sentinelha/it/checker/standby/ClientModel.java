package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.standby.SiteProcess.checked;

import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.standby.StandbySchedule.SourceTrait;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The applications' writes, and the data that a true copy must therefore have. */
final class ClientModel {

  static final String SCRIPT = "return redis.call('SET', KEYS[1], ARGV[1])";
  private static final int INITIAL_KEYS = 50;
  private static final int SHOWN_DIFFERENCES = 5;

  /** The ways in which a client sets a key. */
  enum WriteStyle {
    COMMAND,
    TRANSACTION,
    SCRIPTED;

    /** Throws unless the write is acknowledged. */
    void set(RespClient client, String key, String value) throws IOException {
      switch (this) {
        case COMMAND -> checked(client, "SET", key, value);
        case SCRIPTED -> checked(client, "EVAL", SCRIPT, "1", key, value);
        case TRANSACTION -> {
          checked(client, "MULTI");
          checked(client, "SET", key, value);
          List<String> replies = SiteProcess.texts(checked(client, "EXEC"));
          if (!replies.equals(List.of("OK"))) {
            throw new IOException("EXEC returned " + replies);
          }
        }
      }
    }
  }

  final String user;

  private final SiteShape source;
  private final Map<String, String> expected = new TreeMap<>();
  private int round;

  ClientModel(SiteShape source) {
    this.source = source;
    user = source.applicationUser();
  }

  static String initialKey(int number) {
    return "initial:" + number;
  }

  /** Adds, changes and deletes keys. A batch can be repeated, as after a refusal by the guard. */
  void write(SiteProcess target) throws InterruptedException {
    round++;
    Eventually.holds(() -> {
      try (RespClient client = target.connect(user)) {
        for (int i = 0; round == 1 && i < INITIAL_KEYS; i++) {
          set(client, WriteStyle.COMMAND, 0, initialKey(i));
        }
        writeBatch(client, 0);
        writeBatch(client, source.has(SourceTrait.MORE_DATABASES) ? 20 : 3);
      }
    });
  }

  private void writeBatch(RespClient client, int database) throws IOException {
    checked(client, "SELECT", "" + database);
    for (WriteStyle style : WriteStyle.values()) {
      set(client, style, database, style + ":" + round);
    }
    String old = WriteStyle.COMMAND + ":" + (round - 1);
    checked(
        client, source.has(SourceTrait.RENAMED_UNLINK) ? SiteConfigs.RENAMED_UNLINK : "DEL", old);
    expected.remove(database + "/" + old);
    set(client, WriteStyle.COMMAND, database, "round");
  }

  private void set(RespClient client, WriteStyle style, int database, String key)
      throws IOException {
    String value = database + "." + round;
    style.set(client, key, value);
    expected.put(database + "/" + key, value);
  }

  void noteDeleted(String key) {
    expected.remove("0/" + key);
  }

  void noteWritten(String key, String value) {
    expected.put("0/" + key, value);
  }

  /** The first keys in which the node differs. */
  List<String> differences(SiteProcess node) throws IOException {
    Map<String, String> actual = node.data();
    return Stream.concat(expected.keySet().stream(), actual.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
        .limit(SHOWN_DIFFERENCES)
        .map(key -> "%s is %.20s instead of %s".formatted(key, actual.get(key), expected.get(key)))
        .toList();
  }

  void requireOn(List<SiteProcess> nodes) throws IOException {
    for (SiteProcess node : nodes) {
      RuleViolation.throwIfAny(node + " has other data", differences(node));
    }
  }

  /** The node must be running, so that a failure is a refusal. */
  void requireRefusedBy(SiteProcess node) throws IOException {
    node.call("PING");
    for (WriteStyle style : WriteStyle.values()) {
      try (RespClient client = node.connect(user)) {
        style.set(client, "forbidden", "1");
      } catch (IOException refused) {
        continue;
      }
      throw new RuleViolation(node + " takes a write that it must refuse: " + style);
    }
  }
}
