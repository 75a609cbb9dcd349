package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.RankHistory;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit hash that is equal for states that differ only in the names of replication IDs or of
 * interchangeable servers. Among 10^7 states, the chance of any collision is below 10^-5.
 */
final class StateHasher {

  private final List<int[]> orders = new ArrayList<>();
  private final List<String> histories = new ArrayList<>();
  private final int[] renamed;

  /** Otherwise every state has the same memory. */
  private final boolean memoryChanges;

  private long hash;

  StateHasher(Bounds bounds) {
    memoryChanges =
        Action.REMEMBER.countIn(bounds.limits()) + Action.FORGET.countIn(bounds.limits()) > 0;
    renamed = new int[bounds.servers()];
    int[] order = new int[bounds.servers()];
    Arrays.setAll(order, i -> i);
    permute(order, bounds.established() ? 1 : 0, bounds.members());
  }

  private void permute(int[] order, int from, int to) {
    if (from == to) {
      orders.add(order);
    }
    for (int i = from; i < to; i++) {
      int[] swapped = order.clone();
      swapped[from] = order[i];
      swapped[i] = order[from];
      permute(swapped, from + 1, to);
    }
  }

  long hash(GroupState state) {
    long lowest = Long.MAX_VALUE;
    for (int[] order : orders) {
      for (int i = 0; i < order.length; i++) {
        renamed[order[i]] = i;
      }
      histories.clear();
      hash = 1;
      add(state.used);
      addMembers(state.existing);
      if (memoryChanges) {
        addView(state.remembered.orElse(null));
        add(state.forgetful);
      }
      for (int i : order) {
        addServer(state.servers[i]);
      }
      for (Leader leader : state.leaders) {
        addLeader(leader, order);
      }
      for (int i = 0; i < Action.WRITE.countIn(state.used); i++) {
        addTerm(state.confirmed.getOrDefault((char) ('a' + i), Term.NONE));
      }
      lowest = Math.min(lowest, hash);
    }
    return lowest;
  }

  private void addServer(Server server) {
    ServerState state = server.state;
    add(id(state.id()));
    addTerm(state.promised());
    addView(state.view().orElse(null));
    addRank(state.reached());
    add(state.ranks().entries().size());
    for (RankHistory.Entry entry : state.ranks().entries()) {
      addPosition(entry.from());
      addRank(entry.rank());
      add(bit(entry.grows(), 0));
    }
    add(bit(state.witness(), 0) | bit(state.leading(), 1) | bit(server.masterRole, 2));
    add(bit(server.rebooted, 0) | bit(server.replaced, 1));
    add(bit(server.awaitsAnnouncement, 0));
    addData(server.data);
    addData(server.fetching);
    addData(server.staleFile);
    addData(server.snapshot);
    if (state.leading()) {
      long offsets = 0;
      for (Map.Entry<String, Integer> entry : server.acknowledged.entrySet()) {
        offsets |= (entry.getValue() + 1L) << (4 * id(entry.getKey()));
      }
      add(offsets);
    }
  }

  private void addLeader(Leader leader, int[] order) {
    for (int i : order) {
      Report report = leader.inputs.reports().get(Server.address(i));
      add(report == null ? -1 : id(report.id()));
      if (report != null) {
        addTerm(report.promised());
        addView(report.view().orElse(null));
        addRank(report.rank());
        addPosition(report.position());
        add(bit(report.witness(), 0) | bit(report.leading(), 1));
      }
    }
    addMembers(leader.inputs.known());
    if (memoryChanges) {
      addView(leader.inputs.remembered().orElse(null));
      add(bit(leader.inputs.seesAllServers(), 0));
    }
    add(leader.sent == null ? -1 : renamed[leader.sent.server()]);
    if (leader.sent != null) {
      add(id(leader.sent.id()));
      addView(leader.sent.view());
      addPosition(leader.sent.position());
      add(leader.startLog.hashCode());
    }
  }

  private void addView(@Nullable View view) {
    add(view == null ? -1 : view.era() << 16 | view.version() << 8 | view.sets().size());
    if (view != null) {
      addTerm(view.term());
      for (ReplicaSet set : view.sets()) {
        addMembers(set.members());
        add(set.syncReplicas());
      }
    }
  }

  private void addMembers(Collection<Member> members) {
    long bits = 0;
    for (Member member : members) {
      bits |= 1L << (4 * id(member.id()) + renamed[Server.indexOf(member.address())]);
    }
    add(bits);
  }

  private void addRank(Rank rank) {
    add(rank.era() << 8 | rank.offset());
    addTerm(rank.term());
  }

  private void addTerm(Term term) {
    add(term.epoch() << 8 | term.nonce());
  }

  private void addData(Server.@Nullable Data data) {
    add(data == null ? -1 : data.log().hashCode());
    if (data != null) {
      addHistory(data.history());
    }
  }

  private void addPosition(Position position) {
    addHistory(position.history());
    add(position.offset());
  }

  private void addHistory(String history) {
    int index = histories.indexOf(history);
    if (index < 0 && !history.isEmpty()) {
      index = histories.size();
      histories.add(history);
    }
    add(index);
  }

  private int id(String id) {
    return 4 * (id.charAt(1) - '0') + renamed[Server.indexOf(id)];
  }

  private static long bit(boolean set, int position) {
    return set ? 1L << position : 0;
  }

  private void add(long value) {
    long mixed = (hash + value) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 32) * 0xBF58476D1CE4E5B9L;
    hash = mixed ^ mixed >>> 29;
  }
}
