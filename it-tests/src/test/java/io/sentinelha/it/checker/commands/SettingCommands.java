package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The models of {@code set-server} and {@code copy-config}. */
final class SettingCommands {

  /** The observed settings that {@code copy-config} copies. */
  static final List<String> COPIED =
      List.of(
          "maxmemory",
          "maxmemory-policy",
          "appendonly",
          "appendfsync",
          "save",
          "timeout",
          "notify-keyspace-events",
          "replica-read-only");

  static final List<String> NOT_COPIED =
      List.of("replica-priority", "slowlog-max-len", "tls-cert-file", "sync-requires-term");

  private SettingCommands() {}

  /**
   * One setting for all nodes.
   *
   * @param reported the value as CONFIG GET prints it
   * @param isDoubtful whether the value is invalid on some servers, or would break the group
   */
  record SetServer(String name, String value, String reported, boolean isDoubtful)
      implements OperatorCommand {

    static final SetServer APPEND_ONLY = valid("appendonly", "yes");
    static final SetServer MAXMEMORY = new SetServer("maxmemory", "200mb", "209715200", false);

    static SetServer valid(String name, String value) {
      return new SetServer(name, value, value, false);
    }

    static SetServer doubtful(String name, String value) {
      return new SetServer(name, value, value, true);
    }

    @Override
    public List<String> arguments(Situation situation) {
      return List.of(toString().split(" "));
    }

    @Override
    public GroupFacts predict(Situation situation) {
      return situation
          .facts()
          .with(situation.shape().nodes(), FactKind.SETTING, all -> all.replace(name, reported));
    }

    @Override
    public boolean mayRefuse(Situation situation) {
      return isDoubtful;
    }

    @Override
    public String toString() {
      return "set-server %s %s %s --yes".formatted(GroupShape.MASTER, name, value);
    }
  }

  /** Copies the users to all nodes, and the settings to those that can be promoted. */
  record CopyConfig(boolean isFromReplica, boolean isDoubtful) implements OperatorCommand {
    @Override
    public List<String> arguments(Situation situation) {
      List<String> arguments = new ArrayList<>(List.of("copy-config", GroupShape.MASTER, "--yes"));
      if (isFromReplica) {
        arguments.addAll(List.of("--from", situation.addressOf(source(situation))));
      }
      return arguments;
    }

    private String source(Situation situation) {
      return isFromReplica ? situation.ordinaryReplica() : situation.facts().master();
    }

    private List<String> promotable(Situation situation) {
      return situation.shape().nodes().stream()
          .filter(node -> !situation.facts().setting(node, "replica-priority").equals("0"))
          .toList();
    }

    @Override
    public GroupFacts predict(Situation situation) {
      return copy(
          situation.facts(), source(situation), promotable(situation), situation.shape().nodes());
    }

    @Override
    public boolean mayRefuse(Situation situation) {
      return isDoubtful;
    }
  }

  /** The command that {@code status} printed for the ordinary replica, which alone may change. */
  record PrintedRemedy(List<String> words) implements OperatorCommand {
    @Override
    public List<String> arguments(Situation situation) {
      return Stream.concat(words.stream(), Stream.of("--yes")).distinct().toList();
    }

    @Override
    public GroupFacts predict(Situation situation) {
      GroupFacts facts = situation.facts();
      List<String> named = List.of(situation.ordinaryReplica());
      return copy(facts, facts.master(), named, named);
    }
  }

  private static GroupFacts copy(
      GroupFacts facts, String source, List<String> getSettings, List<String> getUsers) {
    return facts
        .with(
            getSettings,
            FactKind.SETTING,
            settings -> COPIED.forEach(name -> settings.put(name, facts.setting(source, name))))
        .replacing(getUsers, FactKind.LOGIN, facts.of(source, FactKind.LOGIN))
        .replacing(getUsers, FactKind.PERMISSION, facts.of(source, FactKind.PERMISSION));
  }
}
