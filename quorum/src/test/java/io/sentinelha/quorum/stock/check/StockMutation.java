package io.sentinelha.quorum.stock.check;

import static io.sentinelha.quorum.stock.check.Fault.ELECTION;
import static io.sentinelha.quorum.stock.check.Fault.EMPTY_DISK;
import static io.sentinelha.quorum.stock.check.Fault.K_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.LOST_STATE;
import static io.sentinelha.quorum.stock.check.Fault.REMOVAL;
import static io.sentinelha.quorum.stock.check.Fault.RESTART;
import static io.sentinelha.quorum.stock.check.Fault.SET_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.SHORT_FILE;
import static io.sentinelha.quorum.stock.check.Fault.SIGHTING;
import static io.sentinelha.quorum.stock.check.Fault.SLOW_REWRITE;
import static io.sentinelha.quorum.stock.check.Fault.WRITE;
import static io.sentinelha.quorum.stock.check.StockBounds.Files.EVERYSEC;
import static io.sentinelha.quorum.stock.check.StockBounds.Files.SNAPSHOTS;

import io.sentinelha.quorum.SourceMutant;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The removal of one rule from the product's source, and bounds within which the check finds it.
 */
@SuppressWarnings("ImmutableEnumChecker") // No field is ever changed.
enum StockMutation {
  ONE_WITNESS_TOO_FEW(
      "ServerSet", "members.size() - confirmations", "members.size() - confirmations - 1", one()),
  RESTARTED_SERVER_IS_A_WITNESS(
      "Server", "progress == Progress.CAUGHT_UP &&", "", one().with(SNAPSHOTS).allow(SHORT_FILE)),
  POSITIONS_ARE_NOT_COMPARED(
      "Proofs", "bound -> facts.forks().contains(own, bound)", "bound -> true", one()),
  LAST_MASTER_IS_ALWAYS_CERTAIN(
      "Proofs",
      ".filter(any -> facts.isCertain())",
      "",
      two().allow(LOST_STATE),
      Openings.FAILOVER,
      "s2 loses its state"),
  RESTARTED_MASTER_KEPT_RUNNING(
      "Proofs", "lastMaster().filter(Server::isWitness)", "lastMaster()", one().allow(SHORT_FILE)),
  ONE_RESTART_SUFFICES_FOR_A_FILE(
      "Proofs", "restarted > set.confirmations()", "restarted > 0", one().allow(SHORT_FILE)),
  ANY_FILE_IS_COMPLETE(
      "Proofs",
      "&& server.file() == Server.File.COMPLETE",
      "",
      one().with(EVERYSEC).allow(SHORT_FILE, RESTART)),
  BLANK_MASTER_HAS_A_FILE(
      "Proofs",
      "&& server.hasData() && restarted",
      "&& restarted",
      one().allow(EMPTY_DISK, RESTART)),
  ANY_SERVERS_FILE_COUNTS(
      "Proofs", "lastMaster().equals(Optional.of(server)) &&", "", one().allow(RESTART, RESTART)),
  ABSENT_SERVER_IS_BLANK("Proofs", "!facts.unfenced().isEmpty()", "false", one()),
  FILE_WITHOUT_POSITION_IS_BLANK(
      "Server",
      "position.isEmpty() && content == Content.BLANK",
      "position.isEmpty()",
      one().allow(RESTART, RESTART)),
  POWER_CUT_SPARES_A_SERVER(
      "Proofs",
      ".count() == set.members().size()",
      ".count() >= set.members().size() - 1",
      one().with(EVERYSEC).allow(SHORT_FILE, RESTART)),
  LATER_SNAPSHOT_IS_IGNORED(
      "Proofs",
      "o.position().isEmpty() || covers(server, o)",
      "true",
      one().with(SNAPSHOTS).allow(SHORT_FILE, RESTART, RESTART)),
  EVERY_SUCCESSION_IS_COMMITTED(
      "Proofs",
      "last.isCommitted() || isOfLastMaster(last)",
      "true",
      two(),
      "s1 is elected by s3; s1 fences B; s1 fences C; s1 promotes B; s1 announces B; s2 is elected by s3; s2 confirms A"),
  EVERY_HISTORY_IS_CLOSED("Proofs", "last.closed().contains(position.id())", "true", one()),
  OWN_CONFIGURATION_IS_THE_LATEST(
      "Proofs", "&& facts.latestEpoch().equals(OptionalLong.of(succession.epoch()))", "", two()),
  MASTERS_OWN_PROMOTION_IS_UNCOMMITTED(
      "Proofs", "&& !server.address().equals(facts.lastMaster())", "", two()),
  REPLICA_OF_A_PROMOTION_IS_UNCOMMITTED("Proofs", "server.wasPromoted() &&", "", two()),
  PREDECESSOR_IS_UNCOMMITTED("Proofs", "!id.equals(position.id()) &&", "", two()),
  STOPPED_SERVER_IS_NEVER_ATTACHED(
      "Proofs",
      "&& facts.latestEpoch().isPresent()",
      "",
      one().allow(ELECTION, RESTART, RESTART, SIGHTING),
      "s2 has read its master's offset while C; s1 is elected by s3; s1 confirms A; s1 commits with s3; s1 attaches C"),
  OUTDATED_FILE_IS_PROMOTED(
      "Successor", "&& !isRewriting(server)", "", one().allow(SLOW_REWRITE, RESTART, RESTART)),
  PRIORITY_ZERO_IS_NOT_COPIED(
      "Successor", ".or(this::copy)", "", one().withPriorityZero().allow(RESTART)),
  DOUBTFUL_MASTER_IS_KEPT(
      "Commit",
      "return isCertain && hasItsRole",
      "return hasItsRole",
      one().allow(LOST_STATE, ELECTION),
      Openings.FAILOVER,
      "s2 loses its state"),
  RESTARTED_MASTER_IS_KEPT(
      "Commit",
      "return isCertain && hasItsRole",
      "return isCertain",
      two().withPriorityZero().with(SNAPSHOTS).allow(SHORT_FILE)),
  LATER_VOTE_IS_IGNORED("Commit", "return hasSaved && isLastVote", "return hasSaved", two()),
  SERVER_IS_ATTACHED_ON_ANY_CONNECTION(
      "Commit", "seenWithoutMasterAt < majorityAskedAt", "true", two()),
  UNFENCED_REPLICA_NAMES_NO_CANDIDATE("Commit", "unfenced >= set.confirmations()", "false", two()),
  FENCES_OUTLAST_A_LATER_LEADER(
      "Commit",
      "|| !isConnectedSinceElection",
      "",
      two().allow(ELECTION),
      "s1 is elected by all; s1 fences C; s1 fences B; s2 is elected by all; s2 confirms A; s2 commits with s3; s2 attaches C; s2 attaches B; s2 is elected by all; s2 fences C; s2 fences A"),
  ONE_SUPERVISOR_IS_CERTAIN(
      "Vouching",
      "vouching >= Ballot.majority(supervisors)",
      "vouching > 0",
      one().allow(LOST_STATE, ELECTION),
      Openings.FAILOVER,
      "s2 loses its state"),
  HIGHER_EPOCH_IS_LATER(
      "Vouching",
      "(vouched && isSameMaster)",
      "vouched",
      one().allow(LOST_STATE, ELECTION, ELECTION),
      "s1 is elected by s2; s1 is elected by s2; s1 confirms A; s2 loses its state; s2 sees replicas; s2 is elected by s3; s2 fences B; s2 fences C; s2 promotes B"),
  MASTER_WITHOUT_REPLICAS_IS_EVIDENT(
      "Vouching",
      "following >= known.confirmations() && !mayHideMaster(following, known)",
      "true",
      one().allow(LOST_STATE, ELECTION),
      Openings.FAILOVER,
      "s2 loses its state"),
  MEMBER_LEAVES_IN_ONE_STEP("ReplicaSetRecord", "before.union(wanted)", "wanted", changing()),
  ONE_RECORD_SUFFICES(
      "ReplicaSetRecord",
      "ofVoters.size() < majority",
      "ofVoters.isEmpty()",
      one().withProxy(2).allow(ELECTION, SET_CHANGE, LOST_STATE),
      "s1 is elected by s2; it proposes the replica set [A, B, C]; s1 commits with s2; counts 1 of [A, B, C]"),
  HIGHEST_RECORD_IS_THE_LATEST(
      "ReplicaSetRecord",
      ".limit(majority)",
      ".limit(1)",
      one().withProxy(2).allow(3, ELECTION).allow(SET_CHANGE, SET_CHANGE, LOST_STATE),
      "s1 is elected by s2; s1 is elected by s2; it proposes the replica set [A, B]; s2 loses its state; s2 sees replicas; s2 is elected by s3; it proposes the replica set [A, B, C]; s2 commits with s3; counts 1 of [A, B, C]; A takes a write; C receives; s1 is elected by s3"),
  SET_SETTLES_WITHOUT_COPIES(
      "ReplicaSetRecord",
      "&& confirming.count(caughtUp) >= confirming.confirmations()",
      "",
      changing()),
  REMOVED_MEMBER_LEAVES_AT_ONCE(
      "ReplicaSetRecord",
      ".reduce(ServerSet::union)",
      ".reduce(ServerSet::union).map(set -> new ServerSet(set.members().stream()"
          + ".filter(known::contains).toList(), set.confirmations()))",
      one().withProxy(3).allow(REMOVAL)),
  REMOVED_MEMBER_IS_BLANK(
      "Facts",
      "replicaSet.ifPresent(set -> all.addAll(set.members()));",
      "",
      one().withProxy(3).allow(REMOVAL, EMPTY_DISK)),
  KNOWN_SERVERS_REPLACE_THE_RECORDS(
      "ReplicaSetRecord",
      "ofVoters.stream().map(ReplicaSetRecord::deciding).reduce(known, ServerSet::union)",
      "known",
      one().withProxy(3).allow(K_CHANGE, LOST_STATE)),
  K_RISES_IN_ONE_STEP(
      "ServerSet",
      "Math.min(confirmations, other.confirmations)",
      "other.confirmations",
      changing().allow(K_CHANGE),
      "the operator changes k"),
  HIGHER_K_SETTLES_WITH_THE_LOWER(
      "ReplicaSetRecord",
      "count(caughtUp) >= confirming.confirmations()",
      "count(caughtUp) >= deciding.confirmations()",
      changing().allow(K_CHANGE),
      "the operator changes k"),
  PROXY_TAKES_K_FROM_THE_SETTING(
      "ConfirmationRule",
      "saved.map(ReplicaSetRecord::confirming)",
      "saved.map(r -> new ServerSet(r.confirming().members(), known.confirmations()))",
      StockBounds.group(3, 2).allow(WRITE, K_CHANGE).promotions(1).withProxy(3)),
  ANY_REPLICA_CONFIRMS(
      "ConfirmationRule", "set.count(replicas) >=", "replicas.size() >=", one().withProxy(2)),
  MASTER_NEED_NOT_BE_A_MEMBER(
      "ConfirmationRule", "set.contains(master) &&", "", two().withProxy(2)),
  ONE_SUPERVISOR_TELLS_THE_SET(
      "ConfirmationRule",
      "same.size() >= Ballot.majority(supervisors)",
      "true",
      one().withProxy(2).allow(ELECTION, SET_CHANGE)),
  CUT_OFF_PROXY_KEEPS_ITS_RULE("ConfirmationRule", "set.members().size() - 1", "1", changing()),
  CUT_OFF_PROXY_TRUSTS_A_SMALL_SET(
      "ConfirmationRule",
      ".filter(any -> hasAllServers)",
      "",
      one().withProxy(2).allow(ELECTION, SET_CHANGE));

  private final SourceMutant mutant;
  private final StockBounds bounds;
  private final List<String> opening;

  private static final class Openings {
    static final String FAILOVER =
        "s1 is elected by s2; s1 fences B; s1 fences C; s1 promotes B; s1 announces B; s1 commits with s2; s1 attaches C";
  }

  StockMutation(
      String type, String original, String replacement, StockBounds bounds, String... opening) {
    this.mutant = new SourceMutant("stock/" + type, original, replacement);
    this.bounds = bounds;
    this.opening = Stream.of(opening).flatMap(steps -> Stream.of(steps.split("; "))).toList();
  }

  private static StockBounds one() {
    return StockBounds.group(3, 1).allow(WRITE).promotions(1);
  }

  private static StockBounds two() {
    return one().promotions(1);
  }

  private static StockBounds changing() {
    return one().withProxy(3).allow(ELECTION, SET_CHANGE);
  }

  /** The violation with its shortest trace; empty if the check finds none. */
  String check(Path directory)
      throws IOException, ReflectiveOperationException, URISyntaxException {
    return mutant.run(StockMutation.class, name(), directory);
  }

  /** Called by reflection, in the class loader that has the mutated class. */
  static String run(String name) {
    return StockChecker.findShortest(valueOf(name).bounds, valueOf(name).opening)
        .violation()
        .orElse("");
  }
}
