package io.sentinelha.cli.control;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.ConnectionOptions;
import io.sentinelha.cli.base.SupervisorReply;
import io.sentinelha.resp.RespValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Puts a question to a group's supervisors in turn, until a majority gives the same answer. The
 * named supervisors set the least size of the group, because one that has lost its state knows no
 * peers. Their peers count too, because the names may date from before machines were replaced.
 */
final class SupervisorPoll {

  /**
   * @param answer empty without a majority
   * @param witness a supervisor of the majority
   */
  record Result(
      List<String> answer,
      Optional<ConnectionOptions> witness,
      String obstacles,
      boolean isAnyReachable) {}

  private final String master;
  private final Map<String, ConnectionOptions> supervisors = new LinkedHashMap<>();
  private final int named;

  SupervisorPoll(ConnectionOptions target, String master) {
    this.master = master;
    target.named().forEach(supervisor -> supervisors.put(supervisor.address(), supervisor));
    named = supervisors.size();
  }

  Result ask(List<String> request) {
    Map<List<String>, Set<String>> votes = new HashMap<>();
    Set<String> obstacles = new LinkedHashSet<>();
    int size = named;
    boolean isAnyReachable = false;
    for (int i = 0; i < supervisors.size(); i++) {
      ConnectionOptions supervisor = List.copyOf(supervisors.values()).get(i);
      try {
        // These have short timeouts, so a supervisor that hangs costs little time.
        size = Math.max(size, 1 + addPeers(supervisor));
        isAnyReachable = true;
        String id = supervisor.request("MYID").text();
        SupervisorReply reply = supervisor.request(ConnectionOptions.FORECAST_TIMEOUT, request);
        List<String> answer =
            reply.value() instanceof RespValue.Array ? reply.texts() : List.of(reply.text());
        Set<String> voters = votes.computeIfAbsent(answer, any -> new HashSet<>());
        voters.add(id);
        if (2 * voters.size() > size) {
          return new Result(
              answer, Optional.of(supervisor), "a majority answers " + answer.get(0), true);
        }
      } catch (CommandFailedException e) {
        obstacles.add(e.text().replaceFirst("^TRYAGAIN ", ""));
      }
    }
    if (obstacles.isEmpty()) {
      obstacles.add("the supervisors do not agree yet");
    }
    return new Result(List.of(), Optional.empty(), String.join("; ", obstacles), isAnyReachable);
  }

  private int addPeers(ConnectionOptions supervisor) {
    List<ConnectionOptions> peers = supervisor.peers(master);
    peers.forEach(peer -> supervisors.putIfAbsent(peer.address(), peer));
    return peers.size();
  }
}
