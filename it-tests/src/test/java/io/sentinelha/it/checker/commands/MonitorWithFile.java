package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import java.util.List;

/** The model of {@code monitor --settings}, repeated for a master that has its first passwords. */
enum MonitorWithFile implements OperatorCommand {
  FROM_WINDOWS("\uFEFFparallel-syncs 2\r\nauth-pass \"%s\"\r\n"),
  TYPOGRAPHIC_QUOTES("parallel-syncs 2\nauth-pass “%s”\n"),
  INVALID_LAST_LINE("parallel-syncs 2\nauth-pass %s\ndown-after-milliseconds soon\n");

  private final String pattern;

  MonitorWithFile(String pattern) {
    this.pattern = pattern;
  }

  String file() {
    return name() + ".conf";
  }

  String text(LoginStyle logins) {
    String user = logins.hasNamedUsers() ? "supervisor" : "default";
    return pattern
        .replace(
            "auth-pass", logins.hasNamedUsers() ? "auth-user supervisor\nauth-pass" : "auth-pass")
        .replace("%s", TestPassword.OLD.of(user));
  }

  @Override
  public List<String> arguments(Situation situation) {
    String address = situation.addressOf(situation.facts().master());
    String quorum = Integer.toString(situation.shape().quorum());
    return List.of("monitor", "--all", GroupShape.MASTER, address, quorum, "--settings", file());
  }

  @Override
  public GroupFacts predict(Situation situation) {
    return mayRefuse(situation)
        ? situation.facts()
        : situation
            .facts()
            .with(
                situation.shape().supervisorNames(),
                FactKind.SETTING,
                all -> all.put("parallel-syncs", "2"));
  }

  @Override
  public boolean mayRefuse(Situation situation) {
    return this != FROM_WINDOWS;
  }

  @Override
  public String toString() {
    return "monitor --settings " + file();
  }
}
