package io.sentinelha.core.config.directives;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.quorum.Epoch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the {@code sentinel} lines say, while they are being applied. */
public final class StateDraft {
  public Optional<String> myId = Optional.empty();
  Epoch currentEpoch = Epoch.ZERO;
  String announceIp = "";
  int announcePort;
  public Credentials peerLogin = Credentials.NONE;
  public boolean denyScriptsReconfig = true;
  public boolean resolvesNames;
  boolean announcesNames;
  String zone = "";
  final Map<String, String> addresses = new LinkedHashMap<>();
  public final Map<String, PrimaryDraft> primaries = new LinkedHashMap<>();

  /**
   * Primaries whose own line is wrong. That lines refer to them is no problem, but what those say
   * is checked all the same, so that everything wrong is found at once.
   */
  public final Map<String, PrimaryDraft> unusable = new HashMap<>();

  /**
   * The value. No epoch of a primary is above the current one: who voted or switched in an epoch
   * had reached it.
   */
  public DurableState freeze(String id) {
    List<DurableState.Primary> all =
        primaries.values().stream().map(primary -> primary.freeze(id)).toList();
    Epoch reached = currentEpoch;
    for (DurableState.Primary primary : all) {
      reached = reached.max(primary.configEpoch()).max(primary.leaderEpoch());
    }
    DurableState.Identity identity =
        new DurableState.Identity(
            announceIp,
            announcePort,
            peerLogin,
            resolvesNames || usesNames(all),
            announcesNames,
            zone);
    return new DurableState(id, reached, identity, all, addresses);
  }

  /** Whether host names stand in place of addresses, which means that they are to be looked up. */
  private boolean usesNames(List<DurableState.Primary> all) {
    return HostName.isName(announceIp) || all.stream().anyMatch(DurableState.Primary::usesNames);
  }
}
