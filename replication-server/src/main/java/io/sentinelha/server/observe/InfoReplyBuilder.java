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
  private InfoFieldProvider[] byDefault;

  public InfoReplyBuilder() {
    for (String name : ALL) {
      sections.put(name, new ArrayList<>(List.of(line -> line.beginSection(name))));
    }
    byDefault = providers(DEFAULT);
  }

  public void add(String section, InfoFieldProvider lines) {
    List<InfoFieldProvider> all = sections.get(section);
    if (all == null) {
      throw new IllegalArgumentException("INFO has no section " + section);
    }
    all.add(lines);
    byDefault = providers(DEFAULT);
  }

  /**
   * Writes the reply.
   *
   * @param names section names in any case, or {@code default}, {@code all} or {@code everything};
   *     an empty list means {@code default}
   */
  public void write(List<String> names, ReplyBuffer reply) {
    text.clear();
    for (InfoFieldProvider lines : names.isEmpty() ? byDefault : providers(select(names))) {
      lines.write(text);
    }
    text.writeTo(reply);
  }

  private InfoFieldProvider[] providers(List<String> names) {
    List<InfoFieldProvider> all = new ArrayList<>();
    for (String name : names) {
      all.addAll(sections.getOrDefault(name, List.of()));
    }
    return all.toArray(new InfoFieldProvider[0]);
  }

  private static List<String> select(List<String> names) {
    Set<String> wanted = new LinkedHashSet<>();
    for (String name : names) {
      switch (name.toLowerCase(Locale.ROOT)) {
        case "default" -> wanted.addAll(DEFAULT);
        case "all", "everything" -> wanted.addAll(ALL);
        default -> ALL.stream().filter(name::equalsIgnoreCase).forEach(wanted::add);
      }
    }
    return ALL.stream().filter(wanted::contains).toList();
  }
}
