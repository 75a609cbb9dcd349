package io.sentinelha.core.runtime;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.Problem;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.health.Rejections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds problems of the supervisor process itself for the status report: a duplicate id, refused
 * logins, configuration warnings, and low file limits, disk space or memory.
 */
final class SelfCheck {

  private static final long MIN_FREE_BYTES = 32L << 20;
  private static final Path PROCESS_STATUS = Path.of("/proc/self/status");

  final UnknownGroups unknownGroups = new UnknownGroups(() -> System.nanoTime() / 1_000_000);

  private final ConfigFile file;
  private final SentinelConfig config;
  private final Path stateDirectory;
  private volatile Optional<String> duplicateId = Optional.empty();

  SelfCheck(ConfigFile file, Path stateDirectory) {
    this.file = file;
    this.config = file.config();
    this.stateDirectory = stateDirectory;
  }

  void inspect(Notice notice) {
    if (notice.event().equals("+sentinel-same-id")) {
      duplicateId = Optional.of(notice.details().replaceFirst("(\\S+) (\\d+) .*", "$1:$2"));
    }
  }

  /**
   * @param refusals the current error of each node or peer that refuses this supervisor
   */
  List<Finding> faults(SupervisorView view, Map<Endpoint, String> refusals) {
    List<Finding> found = new ArrayList<>();
    duplicateId.map(SelfCheck::sameId).ifPresent(found::add);
    unknownGroups.finding(view.primaries().keySet()).ifPresent(found::add);
    for (Endpoint node :
        addresses(view.primaries().values().stream())
            .filter(refusals::containsKey)
            .distinct()
            .toList()) {
      String refusal = refusals.getOrDefault(node, "");
      String text = "is refused by " + node + ": " + refusal;
      found.add(FindingCode.REFUSED.warning(text, Rejections.remedy(refusal)).about(node));
    }
    return found;
  }

  /** Drops the refusals by nodes and peers of groups that the report is not about. */
  static HealthReport withoutOtherGroups(HealthReport report) {
    Set<String> members =
        addresses(report.masters().stream().map(HealthVerdict::master))
            .map(Endpoint::toString)
            .collect(Collectors.toSet());
    List<Finding> own =
        report.own().stream()
            .filter(f -> !FindingCode.REFUSED.is(f) || members.contains(f.subject()))
            .toList();
    return new HealthReport(
        report.view(), report.now(), report.connection(), own, report.masters());
  }

  private static Finding sameId(String other) {
    return FindingCode.SAME_ID.warning(
        "has the same id as " + other + ": both count as one",
        "if the file is a copy, delete 'sentinel myid' in one; if the --state-dir is a copy, stop"
            + " that supervisor and empty it; if both run on one file, give each its own; then"
            + " restart both");
  }

  /** Does file I/O, so it must not run on an event loop. */
  List<Finding> advice(SupervisorView view) {
    List<Finding> found = new ArrayList<>();
    for (Problem warning : config.warnings()) {
      found.add(FindingCode.CONFIG.advice(warning.toString(), "change the file, and restart"));
    }
    file.outdatedSettings().map(this::outdated).ifPresent(found::add);
    if (file.isViewUnsaved()) {
      found.add(
          FindingCode.VIEW_UNSAVED.advice(
              "could not save what it knows of its groups' replicas, and would forget that in a restart",
              "free disk space or make %s writable, and send it SENTINEL FLUSHCONFIG; or use --state-dir"
                  .formatted(stateDirectory)));
    }
    if (config.server().tls().acceptsAnyName()) {
      found.add(
          FindingCode.TLS_NAMES_UNCHECKED.advice(
              "sends passwords to any server with a certificate of a trusted CA, whatever its name",
              "add 'sentinel tls-verify-hostnames yes' if the certificates contain the nodes'"
                  + " addresses, or else 'tls-expected-peer-name NAME'; then restart"));
    }
    long wanted = config.server().clients().most();
    long allowed =
        FileDescriptorBudget.clients(wanted, view.primaries().size(), FileDescriptorBudget.limit());
    if (allowed < wanted) {
      found.add(
          FindingCode.OPEN_FILES.advice(
              "may open only "
                  + FileDescriptorBudget.limit()
                  + " files, enough for "
                  + allowed
                  + " clients",
              "raise ulimit -n, or LimitNOFILE of its unit"));
    }
    long freeBytes = stateDirectory.toFile().getUsableSpace();
    if (freeBytes < MIN_FREE_BYTES) {
      found.add(
          FindingCode.DISK.advice(
              "has only " + (freeBytes >> 20) + " MB left for its state",
              "free disk space: it cannot vote without saving"));
    }
    if (isSwapped()) {
      found.add(
          FindingCode.SWAPPED.advice(
              "is partly in swap, and will be slow when it is needed",
              "set MemorySwapMax=0 in its unit, or add memory"));
    }
    return found;
  }

  private Finding outdated(String settings) {
    String path = file.name();
    return FindingCode.CONFIG_OUTDATED.advice(
        "has a configuration file that is out of date: commands have changed " + settings,
        Remedy.of(
                "do not copy the file. On that machine, update it with this command, and restart: ")
            .then(
                ShellCommand.of("sentinel", "show-config", "--secrets")
                    .with("--state-dir", stateDirectory.toString(), "-o", path, path)));
  }

  private static Stream<Endpoint> addresses(Stream<PrimaryView> groups) {
    return groups.flatMap(m ->
        Stream.concat(m.nodes().map(NodeView::address), m.peers().stream().map(PeerView::address)));
  }

  private static boolean isSwapped() {
    try {
      return Files.readAllLines(PROCESS_STATUS).stream()
          .anyMatch(line -> line.matches("VmSwap:\\s*[1-9].*"));
    } catch (IOException e) {
      return false; // Only Linux has this file.
    }
  }
}
