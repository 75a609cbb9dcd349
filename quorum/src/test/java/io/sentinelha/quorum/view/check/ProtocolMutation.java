package io.sentinelha.quorum.view.check;

import static io.sentinelha.quorum.view.check.Action.CRASH;
import static io.sentinelha.quorum.view.check.Action.CUT;
import static io.sentinelha.quorum.view.check.Action.LOSE_DISK;
import static io.sentinelha.quorum.view.check.Action.PROPOSE;
import static io.sentinelha.quorum.view.check.Action.REBOOT;
import static io.sentinelha.quorum.view.check.Action.RESTART_ALL;
import static io.sentinelha.quorum.view.check.Action.SAVE;
import static io.sentinelha.quorum.view.check.Action.SLOW_REWRITE;
import static io.sentinelha.quorum.view.check.Action.SWAP;
import static io.sentinelha.quorum.view.check.Action.WRITE;
import static io.sentinelha.quorum.view.check.Bounds.group;

/** A deliberate fault in the source of the protocol, and bounds within which the check finds it. */
enum ProtocolMutation {
  PROMISE_QUORUM_ONE_TOO_SMALL(
      "ReplicaSet", "members.size() - syncReplicas", "members.size() - syncReplicas - 1"),
  WRITE_QUORUM_ONE_TOO_SMALL("ReplicaSet", "return syncReplicas + 1;", "return syncReplicas;"),
  PROMISE_NOT_ON_DISK(
      "ServerState",
      "promised, view, reached, ranks.retaining",
      "view.map(View::term).orElse(Term.NONE), view, reached, ranks.retaining"),
  LOWER_EPOCH_PROMISED(
      "ServerState", "term.epoch() > promised.epoch()", "term.epoch() != promised.epoch()"),
  LOWER_EPOCH_REPLICATED("ServerState", "!promised.isAfter(masters.term())", "true"),
  MASTER_EXEMPT_FROM_PROMISE(
      "ServerState",
      "(id, term, view, reached, ranks, witness, false)",
      "(id, term, view, reached, ranks, witness, leading)"),
  EMPTY_SERVER_COUNTED(
      "ViewChange",
      "witnessesIn(set) < set.promiseQuorum() || promisesIn(set) < set.writeQuorum()",
      "promises.size() < set.promiseQuorum()"),
  WITNESS_FLAG_IGNORED("ViewChange", "anyMatch(Report::witness)", "anyMatch(report -> true)"),
  SET_CHANGED_WITHOUT_AGREEMENT(
      "View", "Stream.concat(sets.stream(), Stream.of(next)).toList()", "List.of(next)"),
  SET_COMMITTED_WITHOUT_OLD_SET("View", "&& agreed", ""),
  TERM_IGNORED_IN_RANK("Rank", "return term.equals(other.term)", "return true"),
  NONCE_IGNORED(
      "Term",
      "public boolean isAfter(",
      """
      public boolean equals(Object other) { return other instanceof Term t && t.epoch == epoch; }
      public boolean isAfter(\
      """),
  NON_MEMBER_LEADS("ServerState", "&& next.hasMember(id)", ""),
  FEWER_THAN_K_PLUS_ONE_PROMISES("ViewChange", "|| promisesIn(set) < set.writeQuorum()", ""),
  PREDECESSOR_TAKEN_FOR_SUCCESSOR("ViewChange", "!known.contains(member)", "false"),
  OLD_FILE_KEEPS_NEW_RANK(
      "ServerState",
      "ranks.retaining(loaded), isComplete",
      "intact ? ranks.with(new Entry(loaded, reached, false)) : ranks, witness && intact"),
  OLD_FILE_LOSES_ITS_RANK(
      "ServerState",
      "ranks.retaining(loaded)",
      "rankAt(loaded).compareTo(reached) < 0 ? RankHistory.EMPTY : ranks"),
  FELLOW_MEMBER_TAKEN_FOR_SUCCESSOR(
      "ReplicaSet", "fellow.isEmpty()", "!found.equals(Optional.of(missing.id()))"),
  EMPTY_MASTER_CONFIRMS_WITHOUT_TERM("ServerState", "isConfigured || isManaged()", "isManaged()"),
  GROUP_CREATED_TWICE("ViewChange", "filter(this::mayHaveMembers)", "filter(view -> false)"),
  CUT_FILE_COUNTS_AS_COMPLETE("ServerState", "highest, ranks, witness", "reached, ranks, witness");

  final String type;
  final String original;
  final String replacement;

  ProtocolMutation(String type, String original, String replacement) {
    this.type = type;
    this.original = original;
    this.replacement = replacement;
  }

  Bounds bounds() {
    Bounds three = group(3, 1).leaders(2).allow(WRITE);
    return switch (this) {
      case PROMISE_QUORUM_ONE_TOO_SMALL -> group(4, 1).leaders(2).allow(WRITE);
      case WRITE_QUORUM_ONE_TOO_SMALL, LOWER_EPOCH_REPLICATED, MASTER_EXEMPT_FROM_PROMISE -> three;
      case PROMISE_NOT_ON_DISK -> three.allow(CRASH);
      case LOWER_EPOCH_PROMISED -> three.leaders(2, 3);
      case TERM_IGNORED_IN_RANK -> three.leaders(2, 3).allow(WRITE);
      case NONCE_IGNORED -> three.leaders(2, 2);
      case EMPTY_SERVER_COUNTED, NON_MEMBER_LEADS, EMPTY_MASTER_CONFIRMS_WITHOUT_TERM ->
          three.allow(LOSE_DISK);
      case OLD_FILE_KEEPS_NEW_RANK -> three.leaders(2, 3).allow(SLOW_REWRITE, CRASH);
      case OLD_FILE_LOSES_ITS_RANK -> three.leaders(2, 3).allow(SAVE, RESTART_ALL);
      case FELLOW_MEMBER_TAKEN_FOR_SUCCESSOR -> three.allow(SWAP, LOSE_DISK);
      case GROUP_CREATED_TWICE -> three.withEmptySpare().allow(LOSE_DISK);
      case CUT_FILE_COUNTS_AS_COMPLETE -> three.allow(CUT);
      case WITNESS_FLAG_IGNORED -> three.allow(REBOOT);
      case SET_CHANGED_WITHOUT_AGREEMENT, SET_COMMITTED_WITHOUT_OLD_SET ->
          three.withSpare().allow(PROPOSE);
      case FEWER_THAN_K_PLUS_ONE_PROMISES ->
          group(2, 1).leaders(2).allow(WRITE, PROPOSE, LOSE_DISK);
      case PREDECESSOR_TAKEN_FOR_SUCCESSOR -> three.allow(PROPOSE, LOSE_DISK, LOSE_DISK);
    };
  }
}
