package io.sentinelha.quorum.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A data node of a standby, as far as it limits the snapshots that may reach it. Redis drops its
 * data before it notices that it cannot load one.
 *
 * @param version empty if the node does not say
 * @param maxMemory in bytes; 0 without a limit
 */
public record SnapshotReceiver(
    String address, Optional<ServerVersion> version, List<String> modules, long maxMemory) {

  /** Redis 8 and Valkey 9.1 list these parts of themselves as modules. */
  public static final List<String> BUILT_IN = List.of("", "vectorset", "lua");

  /**
   * The checks of {@code standby follow}, which the link repeats before each snapshot.
   *
   * @param server the sender's product and version, such as {@code valkey 9.1.0}
   * @param itsModules their names, separated by commas
   * @return why this node could not take that server's snapshot, each reason with its remedy
   */
  public List<String> obstacles(String server, String itsModules, long dataBytes) {
    List<String> found = new ArrayList<>();
    if (!version.flatMap(own -> ServerVersion.named(server).map(own::loadsDumpOf)).orElse(true)) {
      found.add(address + " cannot load a snapshot of " + server + ": upgrade it first");
    }
    for (String module : itsModules.split(",", -1)) {
      if (!BUILT_IN.contains(module) && !modules.contains(module)) {
        found.add(address + " lacks the source's module " + module + ": load it first");
      }
    }
    if (maxMemory > 0 && maxMemory < dataBytes) {
      found.add(
          "%s has a maxmemory of %s, and the source's data takes %s: raise it with 'sentinel set-server'"
              .formatted(address, megabytes(maxMemory), megabytes(dataBytes)));
    }
    return found;
  }

  /** Rounded up. The link logs each new reason, so the figure must not change with every write. */
  private static String megabytes(long bytes) {
    return (((bytes - 1) >> 20) + 1) + " MB";
  }

  /** For each node {@code ADDRESS|PRODUCT|VERSION|MODULES|MAXMEMORY}, with spaces between them. */
  public static String format(List<SnapshotReceiver> nodes) {
    return nodes.stream()
        .map(node ->
            String.join(
                "|",
                node.address,
                node.version.map(own -> own.product().name()).orElse(""),
                node.version.map(ServerVersion::number).orElse(""),
                String.join(",", node.modules).replaceAll("[| ]", "?"),
                Long.toString(node.maxMemory)))
        .collect(Collectors.joining(" "));
  }

  /** The inverse of {@link #format}. It skips malformed entries, and further fields. */
  public static List<SnapshotReceiver> parse(String text) {
    return Stream.of(text.split(" ", -1))
        .map(entry -> entry.split("\\|", -1))
        .filter(parts -> parts.length >= 5 && parts[4].matches("\\d{1,18}"))
        .map(parts ->
            new SnapshotReceiver(
                parts[0],
                Stream.of(ServerVersion.Product.values())
                    .filter(product -> product.name().equals(parts[1]))
                    .findAny()
                    .flatMap(product -> ServerVersion.of(product, parts[2], false)),
                parts[3].isEmpty() ? List.of() : List.of(parts[3].split(",", -1)),
                Long.parseLong(parts[4])))
        .toList();
  }
}
