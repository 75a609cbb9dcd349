package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.FurthestCopy;
import io.sentinelha.quorum.stock.Obstacle;
import io.sentinelha.quorum.stock.Proof;
import io.sentinelha.quorum.stock.Proofs;
import io.sentinelha.quorum.stock.Server;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Puts a {@link Decision} into words, for the failover record and for the status. */
record Verdicts(EngineContext ctx, MonitoredMaster master) {

  static String passed(Proof proof) {
    // The other proofs rest on files, which may be shorter than they should be.
    boolean isCertain = proof == Proof.WITNESSES || proof == Proof.RUNNING_MASTER;
    return "passed the lossless check, because "
        + proof.text()
        + (isCertain ? ". Only unconfirmed writes can be missing" : "");
  }

  /** Notes for each replica why it was chosen or was not. */
  void record(Facts facts, Optional<DataNode> chosen) {
    SelectionContext c =
        Assessor.assess(ctx, master).selection().on(SelectionContext.Occasion.FORCED);
    List<Verdict> verdicts = new ArrayList<>();
    for (Verdict usual : ReplicaSelection.verdicts(c.replicas(), c)) {
      Optional<Proof> proof =
          facts.fenced(usual.replica().toString()).flatMap(new Proofs(facts)::of);
      if (chosen.filter(node -> node.address.equals(usual.replica())).isPresent()) {
        String why =
            usual.judgement() == Judgement.CHOSEN
                ? usual.reason()
                : proof.map(Proof::text).orElse("an operator has forced the failover");
        verdicts.add(0, new Verdict(usual.replica(), Judgement.CHOSEN, why));
      } else if (usual.judgement() == Judgement.EXCLUDED) {
        verdicts.add(usual);
      } else if (proof.isEmpty()) {
        verdicts.add(
            new Verdict(
                usual.replica(), Judgement.EXCLUDED, "not shown to have every acknowledged write"));
      } else {
        String why =
            usual.judgement() == Judgement.CHOSEN
                ? "another server was requested, or is ready sooner"
                : usual.reason();
        verdicts.add(new Verdict(usual.replica(), Judgement.PASSED_OVER, why));
      }
    }
    master.observer.replicasRanked(verdicts);
  }

  /** Empty if the decision gives the group a master, at once or after a copy. */
  Optional<StockView.Wait> waitOf(Decision decision, Facts facts) {
    if (decision instanceof Decision.Wait wait) {
      return Optional.of(waitOf(wait.obstacle(), false, wait.servers(), facts));
    }
    return decision instanceof Decision.AskOperator question
        ? Optional.of(waitOf(question.obstacle(), true, question.servers(), facts))
        : Optional.empty();
  }

  private StockView.Wait waitOf(
      Obstacle obstacle, boolean needsOperator, List<String> servers, Facts facts) {
    String listed = listed(servers);
    String text =
        switch (obstacle) {
          case SERVERS_UNKNOWN ->
              "this supervisor has never seen the master's replicas, so another one must lead";
          case SERVER_MISSING ->
              "the group waits for "
                  + listed
                  + ", which may hold acknowledged writes that the others lack"
                  + restarted(facts);
          case FILE_REWRITE ->
              "the group waits for the rewrite of the append-only file on " + listed;
          case NONE_ELIGIBLE ->
              "only "
                  + listed
                  + " is known to have every acknowledged write, and may not be promoted";
          case LAST_MASTER_UNKNOWN ->
              "too few supervisors have kept their state to be sure that "
                  + listed
                  + " was the last master";
          case WRITES_SKIPPED ->
              listed
                  + " has skipped a command of its master, and no other server is known to have every acknowledged write";
          case COPIES_UNORDERED ->
              "more than one server has restarted or lost data, and nothing shows whether "
                  + listed(servers, " or ")
                  + " has the last acknowledged writes";
        };
    Optional<Endpoint> kept =
        addresses(new FurthestCopy(facts).find().stream().map(Server::address).toList()).stream()
            .findFirst();
    return new StockView.Wait(
        obstacle,
        needsOperator,
        addresses(servers),
        kept,
        addresses(new FurthestCopy(facts).unordered()),
        text);
  }

  /** Present if a forced failover must name the copy to keep. */
  Optional<String> unordered(Facts facts) {
    return Optional.of(new FurthestCopy(facts).unordered())
        .filter(servers -> !servers.isEmpty())
        .map(servers ->
            ("Nothing shows whether %s has the last acknowledged writes. Compare their data, and"
                    + " name the one to keep: sentinel failover %s --keep HOST:PORT")
                .formatted(listed(servers, " or "), master.name));
  }

  private String restarted(Facts facts) {
    List<String> others =
        facts.fencedMembers().stream().filter(s -> !s.isWitness()).map(Server::address).toList();
    return others.isEmpty() ? "" : " (not seen to catch up since starting: " + listed(others) + ")";
  }

  private String listed(List<String> servers) {
    return listed(servers, " and ");
  }

  private String listed(List<String> servers, String separator) {
    return addresses(servers).stream()
        .map(Endpoint::toString)
        .collect(Collectors.joining(separator));
  }

  List<Endpoint> addresses(List<String> servers) {
    return servers.stream()
        .flatMap(name -> Endpoint.parse(name).stream())
        .map(ctx::announced)
        .sorted(Comparator.comparing(Endpoint::toString))
        .toList();
  }
}
