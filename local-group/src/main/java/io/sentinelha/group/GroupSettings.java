package io.sentinelha.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a {@link LocalGroup}'s nodes.
 *
 * @param supervisorLines extra lines for each sentinel.conf; {@code {n}} is the node's index
 * @param serverLines the same for each data node
 * @param secrets passwords, if authentication is required
 */
public record GroupSettings(
    int downAfterMillis,
    int failoverTimeoutMillis,
    List<String> supervisorLines,
    List<String> serverLines,
    Optional<Secrets> secrets) {

  /** Settings with which a failover takes about a second. */
  public static final GroupSettings DEFAULT =
      new GroupSettings(1_000, 10_000, List.of(), List.of(), Optional.empty());

  /** Passwords of the default users. Supervisors also need an {@code auth-pass} line. */
  public record Secrets(String supervisor, String server) {}

  public GroupSettings withDownAfterMillis(int millis) {
    return new GroupSettings(millis, failoverTimeoutMillis, supervisorLines, serverLines, secrets);
  }

  public GroupSettings withSupervisorLines(String... lines) {
    return new GroupSettings(
        downAfterMillis, failoverTimeoutMillis, List.of(lines), serverLines, secrets);
  }

  public GroupSettings withServerLines(String... lines) {
    return new GroupSettings(
        downAfterMillis, failoverTimeoutMillis, supervisorLines, List.of(lines), secrets);
  }

  /** Returns a data node's directives, except bind and port. Node 0 is the initial master. */
  List<String> server(int index, String master) {
    List<String> lines =
        new ArrayList<>(
            List.of("save \"\"", "repl-diskless-sync-delay 0", "repl-backlog-size 32mb"));
    secrets.ifPresent(
        s -> lines.addAll(List.of("requirepass " + s.server, "masterauth " + s.server)));
    if (index > 0) {
      lines.add("replicaof " + master);
    }
    return with(lines, serverLines, index);
  }

  List<String> supervisor(int index, String master) {
    List<String> lines = new ArrayList<>();
    lines.add("sentinel monitor " + LocalGroup.NAME + " " + master + " 2");
    lines.add("sentinel down-after-milliseconds " + LocalGroup.NAME + " " + downAfterMillis);
    lines.add("sentinel failover-timeout " + LocalGroup.NAME + " " + failoverTimeoutMillis);
    secrets.ifPresent(s -> lines.add("requirepass " + s.supervisor));
    return with(lines, supervisorLines, index);
  }

  private static List<String> with(List<String> lines, List<String> more, int index) {
    more.forEach(line -> lines.add(line.replace("{n}", Integer.toString(index))));
    return lines;
  }
}
