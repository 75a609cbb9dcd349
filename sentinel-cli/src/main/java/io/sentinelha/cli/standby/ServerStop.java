package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.SnapshotReceiver;
import io.sentinelha.quorum.standby.WriteStop;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Stops the writes of one server of a source, saves that, and undoes it. */
record ServerStop(NodeConnection node) {

  static final String REPLICAS = "min-replicas-to-write";
  private static final String LAG = "min-replicas-max-lag";
  private static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

  WriteStop guard() {
    Map<String, String> settings =
        RespClient.toMap(call(List.of("CONFIG", "GET", "min-replicas-*")));
    return new WriteStop(
        Integer.parseInt(settings.getOrDefault(REPLICAS, "0")),
        Integer.parseInt(settings.getOrDefault(LAG, "0")));
  }

  /** Sends the request of {@link #stopCommands} in a form that changes nothing. */
  void rehearseCommands() {
    call(set(REPLICAS, guard().minReplicas()));
  }

  /** The same for {@link #stopScripts}. */
  void rehearseScripts() {
    if (!scriptUsers().isEmpty()) {
      call(List.of("ACL", "SETUSER", AclRules.DEFAULT_USER));
      call(List.of("ACL", "DELUSER", ScriptStop.HOLDER));
    }
  }

  void stopCommands() {
    WriteStop stopped = guard().stopped();
    call(set(REPLICAS, stopped.minReplicas()));
    call(set(LAG, stopped.maxLagSeconds()));
  }

  void stopScripts() {
    ScriptStop.toStop(scriptUsers()).forEach(this::call);
  }

  boolean isStopped() {
    return guard().isStopped() && ScriptStop.toStop(scriptUsers()).isEmpty();
  }

  /** Leaves a server alone that was not stopped. Returns false if its file may have the stop. */
  boolean resumeCommands(boolean mayRewrite) {
    WriteStop found = guard();
    WriteStop resumed = found.resumed();
    if (resumed.equals(found)) {
      return true;
    }
    List<List<String>> requests =
        List.of(set(LAG, resumed.maxLagSeconds()), set(REPLICAS, resumed.minReplicas()));
    // A risky file gets the stop only after the promotion.
    boolean saves = mayRewrite && rewriteRisk().isEmpty();
    // After an interruption between the change and the save, only the file would have the stop.
    if (saves && succeeds(List.of("MULTI"))) {
      requests.forEach(this::succeeds);
      succeeds(REWRITE);
      if (commits()) {
        return true;
      }
    }
    requests.forEach(this::call);
    return node.info().server().lacksConfigFile() || (saves && succeeds(REWRITE));
  }

  private boolean commits() {
    try {
      return RespClient.elements(node.call("EXEC")).stream()
          .noneMatch(RespValue.ErrorReply.class::isInstance);
    } catch (IOException e) {
      return false;
    }
  }

  void resumeScripts(boolean mayRewrite) {
    List<List<String>> requests = ScriptStop.toResume(scriptUsers());
    requests.forEach(this::call);
    if (mayRewrite && !requests.isEmpty()) {
      save();
    }
  }

  /** For a group that may have been a source. Its supervisors lift only the guard. */
  static void resumeScriptsOf(ModeClient group, Consumer<String> warn) {
    SupervisorClient supervisor = group.supervisor();
    for (GroupStatus.Node each : group.details().map(GroupStatus::nodes).orElse(List.of())) {
      if (each.version().matches("(?i)(redis )?6\\..*")) {
        try (NodeConnection node =
            supervisor.openDataNode(Endpoint.parse(each.address()).orElseThrow())) {
          new ServerStop(node).resumeScripts(true);
        } catch (IOException | CommandFailedException e) {
          warn.accept(
              "cannot check the users of %s. If a switchover has stopped its scripts, run this command again when an administrator's login reaches it"
                  .formatted(each.address()));
        }
      }
    }
  }

  /** Returns whether a restart keeps what was changed. */
  boolean save() {
    return succeeds(REWRITE)
        && (!needsScriptStop() || setting("aclfile").isEmpty() || succeeds(List.of("ACL", "SAVE")));
  }

  /**
   * The directive that a rewrite would copy to the main file. If it comes from an included file,
   * which no client can tell, Redis 7 then finds it twice and does not start.
   */
  Optional<String> rewriteRisk() {
    NodeFacts facts = node.info();
    if (facts.server().lacksConfigFile()
        || needsScriptStop()
        || ScriptStop.isImpossibleOn(facts)
        || wasRewritten()) {
      return Optional.empty();
    }
    if (setting("aclfile").isEmpty() && mayHaveUserLines()) {
      return Optional.of("user");
    }
    return SnapshotReceiver.BUILT_IN.containsAll(facts.server().modules())
        ? Optional.empty()
        : Optional.of("loadmodule");
  }

  private boolean wasRewritten() {
    return RespClient.info(call(List.of("INFO", "commandstats")))
        .getOrDefault("cmdstat_config|rewrite", "")
        .matches("calls=[1-9].*failed_calls=0\\b.*");
  }

  private boolean mayHaveUserLines() {
    if (!succeeds(List.of("ACL", "LIST"))) {
      return true;
    }
    Map<String, AclRules> users = users();
    AclRules standard = users.getOrDefault(AclRules.DEFAULT_USER, AclRules.NONE);
    String password = setting("requirepass");
    return users.size() > 1
        || !standard
            .hashes()
            .equals(password.isEmpty() ? Set.of() : Set.of(AclRules.hash(password)))
        || !standard.hasCommandsOf(AclRules.of(List.of("+@all")));
  }

  boolean needsScriptStop() {
    return ScriptStop.appliesTo(node.info());
  }

  private Map<String, AclRules> scriptUsers() {
    return needsScriptStop() ? users() : Map.of();
  }

  private Map<String, AclRules> users() {
    try {
      return AclRules.parse(node.texts("ACL", "LIST"));
    } catch (IOException e) {
      throw failure("ACL LIST", e);
    }
  }

  private String setting(String name) {
    return RespClient.toMap(call(List.of("CONFIG", "GET", name))).getOrDefault(name, "");
  }

  private static List<String> set(String name, int value) {
    return List.of("CONFIG", "SET", name, Integer.toString(value));
  }

  private boolean succeeds(List<String> request) {
    try {
      node.call(request);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private RespValue call(List<String> request) {
    try {
      return node.call(request);
    } catch (IOException e) {
      throw failure(request.get(0) + " " + request.get(1), e);
    }
  }

  private CommandFailedException failure(String command, IOException e) {
    return new CommandFailedException(
        "%s failed on the source's server %s (%s). %s"
            .formatted(
                command,
                node.address(),
                Connection.reason(e).strip(),
                e instanceof ErrorReplyException
                    ? "To stop its writes, the login of --source-profile needs that command there"
                    : "Try again when the source has a master, and all its servers answer"));
  }
}
