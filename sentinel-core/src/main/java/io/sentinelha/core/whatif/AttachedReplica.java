package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A replica as its master's INFO lists it.
 *
 * @param offset what it has acknowledged
 * @param lagSeconds the age of its last acknowledgement
 */
record AttachedReplica(Endpoint address, boolean isOnline, long offset, long lagSeconds) {

  /** Dual-channel replication lists the connection for the snapshot as one more replica. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^slave\\d+:ip=([^,]+),port=([1-9]\\d{0,4}),state=(\\w+),offset=(-?\\d{1,18}),lag=(\\d{1,18})(?!.*rdb-channel)");

  /**
   * The line of each known replica. The supervisors may know a replica under another host than the
   * master does; such a replica gets a line that is left over.
   */
  static Map<Endpoint, AttachedReplica> of(PrimaryView master) {
    Map<String, AttachedReplica> lines = new LinkedHashMap<>();
    LINE.matcher(master.node().infoText())
        .results()
        .filter(line -> Integer.parseInt(line.group(2)) <= 65_535)
        .map(AttachedReplica::parse)
        .forEach(line -> lines.put(line.address.toString(), line));
    Map<Endpoint, AttachedReplica> known = new HashMap<>();
    for (NodeView replica : master.replicas()) {
      Optional.ofNullable(lines.remove(replica.address().toString()))
          .ifPresent(line -> known.put(replica.address(), line));
    }
    for (NodeView replica : master.replicas()) {
      if (!known.containsKey(replica.address()) && !replica.isDown() && replica.replicationUp()) {
        lines.values().stream()
            .filter(
                line ->
                    line.address.port() == replica.address().port() && !known.containsValue(line))
            .findFirst()
            .ifPresent(line -> known.put(replica.address(), line));
      }
    }
    return known;
  }

  private static AttachedReplica parse(MatchResult line) {
    String host = IpLiteral.canonical(line.group(1)).orElse(line.group(1));
    return new AttachedReplica(
        new Endpoint(host, Integer.parseInt(line.group(2))),
        line.group(3).equals("online"),
        Long.parseLong(line.group(4)),
        Long.parseLong(line.group(5)));
  }
}
