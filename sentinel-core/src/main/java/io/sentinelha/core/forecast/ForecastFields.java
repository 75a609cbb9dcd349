package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Converts a forecast to the nested maps of strings that RESP replies and JSON are built from. */
public final class ForecastFields {

  private ForecastFields() {}

  public static Map<String, Object> of(Forecast f) {
    Map<String, Object> all = new LinkedHashMap<>();
    PrimaryView master = f.master();
    put(all, "name", master.name());
    put(all, "ip", master.address().host());
    put(all, "port", master.address().port());
    put(all, "outcome", f.outcome().wireName());
    put(all, "headline", f.headline());
    put(all, "promoted", f.promoted().map(Object::toString).orElse(""));
    put(all, "agreeing", f.agreeing());
    put(all, "quorum", master.settings().quorum());
    put(all, "votes", f.votes());
    put(all, "votes-needed", f.needed());
    put(all, "voters", f.voters());
    put(all, "down-after-milliseconds", master.settings().downAfterMillis());
    long refused = master.settings().refusedDownAfterMillis();
    put(all, "connection-refused-down-after-milliseconds", refused);
    put(all, "tilt-milliseconds", f.tiltMillis());
    long awaited = f.awaitedMillis();
    put(all, "master-awaited-milliseconds", awaited == Restraint.NO_DEADLINE ? -1 : awaited);
    put(all, "obstacle", f.obstacle().map(Restraint::reason).orElse(""));
    put(all, "obstacle-milliseconds", f.obstacle().map(o -> o.millisLeft(0)).orElse(0L));
    put(
        all,
        "obstacle-command",
        f.obstacle().map(o -> "sentinel " + o.subcommand() + " " + master.name()).orElse(""));

    all.put("sentinels", f.peers().stream().map(ForecastFields::peer).toList());
    all.put("replicas", f.replicas().stream().map(r -> replica(r, f.isFailover())).toList());
    return all;
  }

  private static Map<String, Object> peer(Forecast.PeerForecast peer) {
    Map<String, Object> all = new LinkedHashMap<>();
    put(all, "runid", peer.runId());
    put(all, "ip", peer.address().host());
    put(all, "port", peer.address().port());
    put(all, "agrees", peer.agrees() ? "yes" : "no");
    put(all, "votes", peer.votes() ? "yes" : "no");
    put(all, "text", peer.text());
    return all;
  }

  private static Map<String, Object> replica(Forecast.ReplicaForecast replica, boolean promotes) {
    Map<String, Object> all = new LinkedHashMap<>();
    put(all, "ip", replica.address().host());
    put(all, "port", replica.address().port());
    String verdict = replica.judgement().name().toLowerCase(Locale.ROOT).replace('_', '-');
    // Without a failover, even the best replica is not chosen.
    put(
        all,
        "verdict",
        replica.judgement() == Judgement.CHOSEN && !promotes ? "eligible" : verdict);
    put(all, "text", replica.reason());
    put(all, "slave-priority", replica.priority());
    put(all, "slave-repl-offset", replica.offset());
    return all;
  }

  private static void put(Map<String, Object> all, String name, Object value) {
    all.put(name, value.toString());
  }
}
