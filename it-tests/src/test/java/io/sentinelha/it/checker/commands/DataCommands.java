package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The models of {@code backup} and {@code restore}. */
final class DataCommands {

  static final String BACKUP_DIRECTORY = "backups";

  private DataCommands() {}

  /** A nightly backup that keeps one file. */
  record Backup() implements OperatorCommand {
    @Override
    public List<String> arguments(Situation situation) {
      return List.of("backup", GroupShape.MASTER, BACKUP_DIRECTORY, "--keep", "1");
    }

    @Override
    public GroupFacts predict(Situation situation) {
      return situation.facts();
    }

    /** A second backup is only drawn after a flush. */
    @Override
    public boolean mayRefuse(Situation situation) {
      return situation.saved().isPresent();
    }
  }

  enum RestoreMode {
    REPLACE_ALL("", "--replace", "--yes"),
    REPLACE_DATABASE("3 ", "--replace", "--yes", "--db", "3"),
    MISSING_CARTS("\\d+ cart:", "--match", "cart:*"),
    OVERWRITE_CARTS("\\d+ cart:", "--match", "cart:*", "--replace", "--yes"),
    MISSING_KEYS("\\d+ ", "--match", "*"),
    DRY_RUN("", "--replace", "--dry-run");

    private final Pattern scope;
    private final String options;

    RestoreMode(String scope, String... options) {
      this.scope = Pattern.compile(scope);
      this.options = String.join(" ", options);
    }

    boolean covers(String name) {
      return scope.matcher(name).lookingAt();
    }

    boolean flushes() {
      return this == REPLACE_ALL || this == REPLACE_DATABASE;
    }
  }

  record Restore(SourceKind source, RestoreMode mode, boolean asLimitedUser)
      implements OperatorCommand {
    @Override
    public List<String> arguments(Situation situation) {
      String file = situation.saved().orElseThrow().file().toString();
      return Stream.concat(
              Stream.of("restore", GroupShape.MASTER, file), Stream.of(mode.options.split(" ")))
          .toList();
    }

    @Override
    public Map<String, String> environment() {
      String user = TestPassword.LIMITED_USER;
      return asLimitedUser
          ? Map.of("MASTER_USER", user, "MASTER_PASSWORD", TestPassword.OLD.of(user))
          : Map.of();
    }

    @Override
    public GroupFacts predict(Situation situation) {
      if (mode == RestoreMode.DRY_RUN) {
        return situation.facts();
      }
      Map<String, String> saved = situation.saved().orElseThrow().data();
      return situation
          .facts()
          .with(situation.shape().nodes(), FactKind.DATA, data -> restore(saved, data));
    }

    @Override
    public Optional<String> wrongAnswer(CommandResult result) {
      return source.needsAppendOnlyFile() && result.output().contains("checksum verified")
          ? Optional.of("it claims that an append-only file has a checksum")
          : Optional.empty();
    }

    private void restore(Map<String, String> saved, Map<String, String> data) {
      if (mode.flushes()) {
        data.keySet().removeIf(mode::covers);
      }
      saved.forEach((name, value) -> {
        if (mode.covers(name) && (mode == RestoreMode.OVERWRITE_CARTS || !data.containsKey(name))) {
          data.put(name, value);
        }
      });
    }

    @Override
    public boolean mayRefuse(Situation situation) {
      boolean needsFlushall = mode == RestoreMode.REPLACE_ALL || mode == RestoreMode.DRY_RUN;
      return asLimitedUser
          || source == SourceKind.AOF_BASE_FILE
          || (needsFlushall
              && situation.shape().peculiarity() == Peculiarity.REPLICA_WITHOUT_FLUSHALL);
    }
  }
}
