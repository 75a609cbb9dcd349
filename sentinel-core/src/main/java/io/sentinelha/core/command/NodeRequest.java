package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.core.lifecycle.NodeLifecycle;
import io.sentinelha.core.lifecycle.volume.MasterRecord;
import io.sentinelha.core.lifecycle.volume.VolumeReport;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The arguments of START-ROLE, IS-READY and PREPARE-STOP, from the node's address on. */
final class NodeRequest {

  private static final int NODE = 3;

  /** No syntax error, after which a pod would ask again without its report. */
  private static final CommandError BAD_VOLUME =
      CommandError.of(
          "ERR invalid VOLUME report: if the pod's file last-position is damaged, delete it");

  private final Args args;
  private final CommandError syntax;
  private int next = NODE;

  final NodeAddress node;
  String runId = "";
  String zone = "";
  NodeFiles files = NodeFiles.WITHOUT_POSITION;
  Optional<Endpoint> savedMaster = Optional.empty();
  long waitedMillis;
  Optional<VolumeReport> volume = Optional.empty();
  private Optional<MasterRecord> last = Optional.empty();

  /** Accepts the options that the usage line names. */
  NodeRequest(Args args, String usage) {
    this.args = args;
    syntax = CommandError.of("ERR syntax error: SENTINEL " + usage);
    node = address();
    if (usage.contains("<run-id>")) {
      runId = text();
    }
    List<String> options = List.of(usage.split("[\\[\\]| ]+"));
    Optional<String> report = Optional.empty();
    while (next < args.count()) {
      String option = text().toUpperCase(Locale.ROOT);
      switch (options.contains(option) ? option : "") {
        case "EMPTY" -> files = NodeFiles.NONE;
        case "SNAPSHOT" -> files = new NodeFiles(NodeFiles.Kind.SNAPSHOT, text(), number());
        case "FINAL-SNAPSHOT" ->
            files = new NodeFiles(NodeFiles.Kind.FINAL_SNAPSHOT, text(), number());
        case "WAITED" -> waitedMillis = 1_000 * Math.min(number(), Integer.MAX_VALUE);
        case "REPLICAOF" -> savedMaster = Endpoint.parse(text());
        case "ZONE" -> zone = zone();
        case "LAST" -> last = Optional.of(new MasterRecord(number(), address()));
        case "VOLUME" -> report = Optional.of(text());
        default -> throw syntax;
      }
    }
    int port = node.address().port();
    volume = report.map(text -> VolumeReport.parse(text, port, last).orElseThrow(() -> BAD_VOLUME));
  }

  /** The answer if the node remembers a later master than the supervisor. */
  Optional<NodeAnswer> outdated(NodeLifecycle lifecycle) {
    return last.flatMap(record -> lifecycle.outdated(record.epoch(), record.master()));
  }

  private String text() {
    if (next >= args.count()) {
      throw syntax;
    }
    return args.text(next++);
  }

  private String zone() {
    return Optional.of(text()).filter(TextValidator::isId).orElseThrow(() -> syntax);
  }

  private long number() {
    return Optional.of(text())
        .filter(digits -> digits.matches("\\d{1,18}"))
        .map(Long::valueOf)
        .orElseThrow(() -> syntax);
  }

  private NodeAddress address() {
    return Endpoint.parse(text())
        .flatMap(at -> HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())))
        .map(NodeAddress::new)
        .orElseThrow(() -> syntax);
  }
}
