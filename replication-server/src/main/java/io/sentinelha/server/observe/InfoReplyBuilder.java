package io.sentinelha.server.observe;

import io.sentinelha.resp.ReplyBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Assembles the INFO reply, in Redis's section order, from the registered providers. */
public final class InfoReplyBuilder {

  private static final Set<String> NOT_BY_DEFAULT = Set.of("Commandstats", "Latencystats");

  private static final List<String> ALL =
      List.of(
          "Server",
          "Clients",
          "Memory",
          "Persistence",
          "Stats",
          "Replication",
          "CPU",
          "Modules",
          "Commandstats",
          "Errorstats",
          "Latencystats",
          "Cluster",
          "Keyspace");
  private static final List<String> DEFAULT =
      ALL.stream().filter(name -> !NOT_BY_DEFAULT.contains(name)).toList();

  private final Map<String, List<InfoFieldProvider>> sections = new LinkedHashMap<>();
  private final InfoText text = new InfoText();

  public InfoReplyBuilder() {
    ALL.forEach(name -> sections.put(name, new ArrayList<>()));
  }

  public void add(String section, InfoFieldProvider lines) {
    List<InfoFieldProvider> all = sections.get(section);
    if (all == null) {
      throw new IllegalArgumentException("INFO has no section " + section);
    }
    all.add(lines);
  }

  /**
   * Writes the reply.
   *
   * @param names section names in any case, or {@code default}, {@code all} or {@code everything};
   *     an empty list means {@code default}
   */
  public void write(List<String> names, ReplyBuffer reply) {
    text.clear();
    for (String section : names.isEmpty() ? DEFAULT : select(names)) {
      text.beginSection(section);
      for (InfoFieldProvider lines : sections.getOrDefault(section, List.of())) {
        lines.write(text);
      }
    }
    text.writeTo(reply);
  }

  private static List<String> select(List<String> names) {
    Set<String> wanted = new LinkedHashSet<>();
    for (String name : names) {
      switch (name.toLowerCase(Locale.ROOT)) {
        case "default" -> wanted.addAll(DEFAULT);
        case "all" -> ALL.stream().filter(s -> !s.equals("Modules")).forEach(wanted::add);
        case "everything" -> wanted.addAll(ALL);
        default -> ALL.stream().filter(name::equalsIgnoreCase).forEach(wanted::add);
      }
    }
    return ALL.stream().filter(wanted::contains).toList();
  }
}
