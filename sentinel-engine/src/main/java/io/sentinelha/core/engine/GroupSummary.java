package io.sentinelha.core.engine;

import io.sentinelha.quorum.stock.ServerSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a supervisor knows of a lossless group of stock servers, as SENTINEL SUMMARY exchanges it.
 *
 * @param returns the records of replicas that were removed and have returned
 * @param sender empty if it does not run the group as a lossless one
 */
public record GroupSummary(
    Endpoint master,
    List<Endpoint> replicas,
    List<Removal> returns,
    StockMemory memory,
    Optional<Sender> sender) {

  /**
   * The state of a supervisor that keeps a replica set.
   *
   * @param confirmations its setting of k
   * @param hasSavedSet whether the replica set in its memory is on disk
   * @param wanted the replica set that it would propose; empty while it cannot tell
   */
  public record Sender(
      long configEpoch, int confirmations, boolean hasSavedSet, Optional<ServerSet> wanted) {}

  public GroupSummary {
    replicas = List.copyOf(replicas);
    returns = List.copyOf(returns);
  }

  /** Parses the output of {@link #toString}, and skips unknown fields; empty without a master. */
  public static Optional<GroupSummary> parse(String text) {
    List<String> fields = List.of(text.split(" "));
    return addresses(fields, "master=")
        .findFirst()
        .map(master ->
            new GroupSummary(
                master,
                addresses(fields, "replica=").toList(),
                NamedFields.values(fields, "return=")
                    .flatMap(value -> Removal.parse(List.of(value.split(","))).stream())
                    .filter(removal -> !removal.isInEffect())
                    .toList(),
                StockText.parse(fields),
                sender(fields)));
  }

  private static Optional<Sender> sender(List<String> fields) {
    Optional<String> confirmations =
        NamedFields.values(fields, "k=").filter(k -> k.matches("[1-9]\\d{0,8}")).findFirst();
    return NamedFields.values(fields, "config=")
        .filter(epoch -> epoch.matches("\\d{1,18}") && confirmations.isPresent())
        .findFirst()
        .map(epoch ->
            new Sender(
                Long.parseLong(epoch),
                Integer.parseInt(confirmations.orElseThrow()),
                fields.contains("saved=1"),
                NamedFields.values(fields, "wants=").findFirst().flatMap(StockText::servers)));
  }

  private static Stream<Endpoint> addresses(List<String> fields, String key) {
    return NamedFields.values(fields, key)
        .flatMap(value -> Endpoint.parse(value).filter(Endpoint::isReachable).stream())
        .flatMap(at ->
            HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())).stream());
  }

  @Override
  public String toString() {
    List<String> fields =
        new ArrayList<>(List.of("master=" + master, "vouches=" + (memory.vouches() ? 1 : 0)));
    replicas.forEach(replica -> fields.add("replica=" + replica));
    returns.forEach(removal -> fields.add("return=" + String.join(",", removal.tokens())));
    fields.addAll(StockText.format(memory));
    sender.ifPresent(own -> {
      fields.add("config=" + own.configEpoch());
      fields.add("k=" + own.confirmations());
      fields.add("saved=" + (own.hasSavedSet() ? 1 : 0));
      own.wanted().ifPresent(set -> fields.add("wants=" + StockText.format(set)));
    });
    return String.join(" ", fields);
  }
}
