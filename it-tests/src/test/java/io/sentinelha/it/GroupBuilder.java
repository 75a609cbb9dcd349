package io.sentinelha.it;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a group of processes: by default three supervisors and three redis-server nodes. */
public final class GroupBuilder {

  public static final GroupSettings.Secrets SECRETS =
      new GroupSettings.Secrets("for-supervisors", "for-servers");

  /** Set by the pom while other test classes run at the same time. */
  private static final boolean SHARES_CORES = Boolean.getBoolean("shares.cores");

  private static final int MIN_SHARED_DOWN_AFTER_MILLIS = 5_000;

  private final int downAfterMillis;
  private final List<String> lines = new ArrayList<>();
  private int failoverTimeoutMillis = 10_000;
  private List<List<String>> supervisors = ProcessGroup.alike(Product.SUPERVISOR);
  private List<List<String>> servers = ProcessGroup.REDIS_SERVERS;
  private Optional<GroupSettings.Secrets> secrets = Optional.empty();

  GroupBuilder(int downAfterMillis) {
    this.downAfterMillis = downAfterMillis;
  }

  public GroupBuilder failoverTimeout(int millis) {
    failoverTimeoutMillis = millis;
    return this;
  }

  /** Takes one command line for each, as in {@link ProcessGroup.Setup}. */
  public GroupBuilder supervisors(List<List<String>> commands) {
    supervisors = commands;
    return this;
  }

  /** Gives each supervisor one of these ports for HTTP. */
  public GroupBuilder metricsPorts(List<Integer> ports) {
    return supervisors(
        ports.stream()
            .map(port -> List.of(Product.launcher(), "{conf}", "--metrics-port", "" + port))
            .toList());
  }

  public GroupBuilder servers(List<List<String>> commands) {
    servers = commands;
    return this;
  }

  /** Adds lines to every supervisor's configuration. */
  public GroupBuilder lines(String... more) {
    lines.addAll(List.of(more));
    return this;
  }

  /** Requires passwords. The caller adds the lines with which the supervisors log in. */
  public GroupBuilder secrets(GroupSettings.Secrets required) {
    secrets = Optional.of(required);
    return this;
  }

  /** Requires {@link #SECRETS}, and lets the supervisors log in as the default user. */
  public GroupBuilder withPasswords() {
    return secrets(SECRETS)
        .lines("sentinel auth-pass " + ProcessGroup.NAME + " " + SECRETS.server());
  }

  /** Returns when the group is healthy. */
  public ProcessGroup start(Path directory) throws IOException {
    if (SHARES_CORES && !supervisors.isEmpty() && downAfterMillis < MIN_SHARED_DOWN_AFTER_MILLIS) {
      throw new IllegalStateException(
          "a down-after of "
              + downAfterMillis
              + " ms is too short for a test with @SharesCores;"
              + " remove the annotation, or use Product.patientGroup()");
    }
    ProcessGroup group =
        ProcessGroup.start(
            new ProcessGroup.Setup(
                supervisors, servers, downAfterMillis, failoverTimeoutMillis, lines, secrets),
            directory);
    try {
      if (SHARES_CORES) {
        tolerateStalls(group);
      }
      return group;
    } catch (IOException e) {
      group.close();
      throw e;
    }
  }

  /** After a stall of 2 s, a supervisor would refuse switchovers and failovers for 30 s. */
  private static void tolerateStalls(ProcessGroup group) throws IOException {
    String command = "SENTINEL DEBUG tilt-period 1 tilt-trigger " + Product.PATIENT_MILLIS;
    for (ServerProcess supervisor : group.supervisors()) {
      try (RespClient client = group.supervisorAt(supervisor.port)) {
        String reply = RespClient.text(client.call(command.split(" ")));
        if (!reply.equals("OK")) {
          throw new IOException(supervisor.name() + " replied to " + command + ": " + reply);
        }
      }
    }
  }
}
