package io.sentinelha.core.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A supervisor's record of a group's copies, as SENTINEL COPIES returns it.
 *
 * @param master the states hold only for this master in this epoch
 */
public record CopyReport(Endpoint master, long configEpoch, Map<Endpoint, CopyState> copies) {

  public CopyReport {
    copies = Collections.unmodifiableMap(new LinkedHashMap<>(copies));
  }

  /** Parses the output of {@link #toString}, and skips the nodes that it cannot read. */
  public static Optional<CopyReport> parse(String text) {
    String[] words = text.split(" ", -1);
    if (words.length < 2 || !words[1].matches("\\d{1,18}")) {
      return Optional.empty();
    }
    Map<Endpoint, CopyState> copies = new LinkedHashMap<>();
    for (int i = 2; i + 1 < words.length; i += 2) {
      Optional<CopyState> state = CopyState.named(words[i + 1]);
      Endpoint.parse(words[i]).ifPresent(at -> state.ifPresent(known -> copies.put(at, known)));
    }
    return Endpoint.parse(words[0]).map(at -> new CopyReport(at, Long.parseLong(words[1]), copies));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(master + " " + configEpoch);
    copies.forEach((at, state) -> text.append(' ').append(at).append(' ').append(state.wireName()));
    return text.toString();
  }
}
