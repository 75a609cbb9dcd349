package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.diff.SequenceComparison.Difference;
import io.sentinelha.testkit.ServerBinary;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares replies of both servers, and counts the differences that {@link ToleratedDifferences}
 * accepts.
 */
final class ReplyComparator {

  private static final int SHOWN = 400;

  private final Map<String, Integer> accepted = new TreeMap<>();

  private final ServerBinary reference;

  ReplyComparator(ServerBinary reference) {
    this.reference = reference;
  }

  /** How often differences were accepted, by reason. */
  Map<String, Integer> accepted() {
    return accepted;
  }

  void accept(String reason) {
    accepted.merge(reason, 1, Integer::sum);
  }

  /** Compares two replies to the step at index {@code at}. For EXEC, pass the queued commands. */
  Optional<Difference> compare(int at, Step step, byte[] real, byte[] ours, List<Step> queued) {
    if (Arrays.equals(real, ours)) {
      return Optional.empty();
    }
    Optional<String> reason =
        ToleratedDifferences.reason(
            reference, step, ReplyTrees.tree(real), ReplyTrees.tree(ours), queued);
    reason.ifPresent(this::accept);
    return reason.isPresent()
        ? Optional.empty()
        : Optional.of(new Difference(at, step, text(real), text(ours)));
  }

  private static String text(byte[] reply) {
    String all = new String(reply, ISO_8859_1).replace("\r\n", " ");
    return all.length() > SHOWN ? all.substring(0, SHOWN) + "..." : all;
  }
}
