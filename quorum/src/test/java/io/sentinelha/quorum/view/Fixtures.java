package io.sentinelha.quorum.view;

import java.util.List;

final class Fixtures {

  static final Member A = new Member("a", "host-a:6379");
  static final Member B = new Member("b", "host-b:6379");
  static final Member C = new Member("c", "host-c:6379");

  /** B after the loss of its disk. */
  static final Member NEW_B = new Member("b2", B.address());

  static final Term FIRST = new Term(1, 7);
  static final Term SECOND = new Term(2, 5);

  private Fixtures() {}

  static Position at(long offset) {
    return new Position("history", offset);
  }

  static ReplicaSet set(int syncReplicas, Member... members) {
    return new ReplicaSet(syncReplicas, List.of(members));
  }

  static View view(Term term, ReplicaSet set) {
    return new View(7, term, 0, List.of(set));
  }

  /** A server that stored this view at offset 10. */
  static ServerState member(Member server, View view) {
    return ServerState.initial(server.id()).follow(view, 10, at(10));
  }
}
