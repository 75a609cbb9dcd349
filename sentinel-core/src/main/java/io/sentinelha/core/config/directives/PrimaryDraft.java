package io.sentinelha.core.config.directives;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.quorum.Epoch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One primary while lines are being applied. */
public final class PrimaryDraft {
  public final String name;
  public Endpoint address;
  public PrimarySettings settings;
  Epoch configEpoch = Epoch.ZERO;
  Epoch leaderEpoch = Epoch.ZERO;
  final Map<String, String> renamedCommands = new LinkedHashMap<>();
  final Set<Endpoint> replicas = new LinkedHashSet<>();
  public final Map<String, DurableState.Peer> peers = new LinkedHashMap<>();

  Optional<DurableState.Pause> pause = Optional.empty();
  final List<Removal> removals = new ArrayList<>();

  /** Where relative names of programs start. */
  final Path directory;

  public PrimaryDraft(String name, Endpoint address, int quorum, Path directory) {
    this.name = name;
    this.directory = directory;
    this.address = address;
    this.settings = PrimarySettings.defaults(quorum);
  }

  void login(UnaryOperator<Credentials> change) {
    settings = settings.withAuth(change.apply(settings.auth()));
  }

  /**
   * The value.
   *
   * @param myId never among the peers, even if a line says so: a supervisor that counted itself as
   *     a peer would wait for a majority that cannot come
   */
  public DurableState.Primary freeze(String myId) {
    return new DurableState.Primary(
        name,
        address,
        configEpoch,
        leaderEpoch,
        settings.withRenamedCommands(renamedCommands),
        replicas.stream().filter(replica -> !replica.equals(address)).toList(),
        peers.values().stream().filter(peer -> !peer.runId().equals(myId)).toList(),
        pause,
        removals);
  }
}
