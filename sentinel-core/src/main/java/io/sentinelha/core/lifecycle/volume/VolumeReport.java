package io.sentinelha.core.lifecycle.volume;

import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a data pod of the Helm chart reports about its volume.
 *
 * @param pods how many data pods the group has
 * @param needed how many of them must report
 * @param writtenAt when the append-only file last changed, by the pod's clock; 0 without one
 * @param mode empty on a volume without the file {@code last-position}, like {@code note}
 * @param groupId see {@link GroupIdentity}; empty if the pod has not learned it yet
 * @param isChosen whether an operator has chosen this pod's data
 */
public record VolumeReport(
    PodName pod,
    int pods,
    int needed,
    Server server,
    State state,
    boolean hasData,
    long writtenAt,
    Optional<MasterRecord> last,
    Optional<GroupRole> mode,
    Optional<Note> note,
    String groupId,
    boolean isChosen) {

  private static final int MAX_PODS = 1_000;

  enum Server {
    GUARDED,
    LOSSLESS,
    BUNDLED
  }

  enum State {
    WAITING,
    RUNNING,
    /** A master or head that has a replica. */
    LEADING
  }

  enum NotedRole {
    MASTER,
    HEAD,
    REPLICA
  }

  /**
   * The server's position at its last probe, because an append-only file stores none.
   *
   * @param epoch the last one in which the server had the group's data
   * @param id the replication ID; empty if unknown
   * @param at when the position last changed, by the pod's clock
   * @param isExact whether the files are unchanged since the note
   * @param isFromStop whether the stop hook made the note, so that no other role can have followed
   */
  record Note(
      long epoch,
      NotedRole role,
      String id,
      String previousId,
      long offset,
      long at,
      boolean isExact,
      boolean isFromStop) {

    static Note withoutPosition(long epoch, NotedRole role) {
      return new Note(epoch, role, "", "", 0, 0, false, false);
    }

    boolean leads() {
      return role != NotedRole.REPLICA;
    }

    boolean showsLastRole() {
      return isExact || isFromStop;
    }

    boolean hasIdOf(Note other) {
      return !id.isEmpty() && id.equals(other.id);
    }

    boolean continues(Note other) {
      return !previousId.isEmpty() && previousId.equals(other.id);
    }
  }

  /** Parses {@code KEY=VALUE,...}; empty if that is invalid. Later charts may add keys. */
  public static Optional<VolumeReport> parse(String text, int port, Optional<MasterRecord> last) {
    Fields fields = new Fields(new HashMap<>());
    for (String pair : text.split(",", -1)) {
      String[] parts = pair.split("=", 2);
      fields.values.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    try {
      return PodName.parse(fields.text("host"), port).map(pod -> fields.report(pod, last));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private record Fields(Map<String, String> values) {

    VolumeReport report(PodName pod, Optional<MasterRecord> last) {
      int pods = (int) Math.min(number("pods"), MAX_PODS);
      return new VolumeReport(
          pod,
          pods,
          number("majority") > 0 ? pods / 2 + 1 : pods,
          Server.valueOf(constant("server")),
          State.valueOf(constant("state")),
          number("data") > 0,
          number("written"),
          last,
          RoleRecord.parse("0,%1$s,%1$s".formatted(text("mode"))).map(RoleRecord::chosen),
          text("role").isEmpty() ? Optional.empty() : Optional.of(note()),
          matching("group", "[0-9a-f]{0,40}"),
          number("chosen") > 0);
    }

    private Note note() {
      return new Note(
          number("epoch"),
          NotedRole.valueOf(constant("role")),
          matching("id", "[0-9a-f]{0,40}"),
          matching("previous", "[0-9a-f]{0,40}"),
          number("offset"),
          number("noted"),
          number("exact") > 0,
          number("stopped") > 0);
    }

    String text(String key) {
      return values.getOrDefault(key, "");
    }

    private String constant(String key) {
      return text(key).toUpperCase(Locale.ROOT);
    }

    private long number(String key) {
      return Long.parseLong("0" + matching(key, "\\d{0,18}"));
    }

    private String matching(String key, String pattern) {
      if (!text(key).matches(pattern)) {
        throw new IllegalArgumentException(key);
      }
      return text(key);
    }
  }

  List<PodName> allPods() {
    return IntStream.range(0, pods).mapToObj(pod::sibling).toList();
  }

  /** The same pod with an empty volume. */
  VolumeReport withoutContents() {
    return new VolumeReport(
        pod,
        pods,
        needed,
        server,
        state,
        false,
        0,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "",
        false);
  }

  boolean isWaiting() {
    return state == State.WAITING;
  }

  long lastEpoch() {
    return last.map(MasterRecord::epoch).orElse(0L);
  }

  boolean isNamedBy(MasterRecord record) {
    return pod.isAt(record.master().address());
  }
}
