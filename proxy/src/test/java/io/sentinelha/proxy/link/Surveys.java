package io.sentinelha.proxy.link;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.view.Position;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Servers at offset 1000 of one history, whose backlogs begin at 500. */
final class Surveys {

  static final String MASTER = "master:1";
  static final String REPLICA = "replica:1";

  private Surveys() {}

  static Position at(long offset) {
    return new Position("id", offset);
  }

  /** The lines are fields of INFO or settings, separated by semicolons. */
  static SourceInfo master(String lines) {
    return server(MASTER, "role:master;" + lines);
  }

  static SourceInfo replica(String lines) {
    return server(REPLICA, "role:slave;master_link_status:up;slave_read_only:1;" + lines);
  }

  private static SourceInfo server(String address, String lines) {
    String text =
        ("master_replid:id;master_repl_offset:1000;repl_backlog_active:1;"
                + "repl_backlog_first_byte_offset:501;"
                + lines)
            .replace(";", "\r\n");
    Map<String, String> fields = new HashMap<>();
    text.lines().map(line -> line.split(":", 2)).forEach(pair -> fields.put(pair[0], pair[1]));
    return new SourceInfo(HostPort.parse(address), text, fields, fields);
  }

  static SourceSurvey of(SourceInfo... servers) {
    List<SourceInfo> infos = List.of(servers);
    return new SourceSurvey(
        Optional.of(HostPort.parse(MASTER)),
        infos.stream().map(info -> info.asServer(false)).toList(),
        new SourceFacts("s:1,s:2", "old", MASTER, "", "", "", 0, 0, "", false, false, 0),
        0,
        infos,
        new ReplicaDoubts().of(infos),
        List.of());
  }
}
