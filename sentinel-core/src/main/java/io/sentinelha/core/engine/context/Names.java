package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Host names, and the address that each of them led to last. A node that is known by its name keeps
 * it wherever it goes; its address only tells whether somebody else speaks of the same node.
 */
public final class Names {

  /** Names can be made up by whoever may send hellos. */
  private static final int MOST = 10_000;

  private static final Comparator<String> AS_IN_DNS = Comparator.comparing(HostName::comparable);

  /**
   * A name that was spoken of before it was looked up.
   *
   * @param primary whose report or hello it came in
   */
  record Wanted(String name, String primary) {}

  /** What a name led to; for the archive. */
  record Lead(String name, String address) {}

  private final Map<String, String> addresses = new TreeMap<>(AS_IN_DNS);
  private final Set<Wanted> wanted = new LinkedHashSet<>();

  /** Names that DNS knows no more. Their last addresses may be somebody else's by now. */
  private final Set<String> gone = new TreeSet<>(AS_IN_DNS);

  Names(Map<String, String> remembered) {
    addresses.putAll(remembered);
  }

  public boolean isEmpty() {
    return addresses.isEmpty();
  }

  /** The address of the machine in place of its name, if it was ever found. */
  public Endpoint place(Endpoint at) {
    String address = addresses.isEmpty() ? null : addresses.get(at.host());
    return address == null ? at : new Endpoint(address, at.port());
  }

  /** Whether it is known which machine is meant. */
  boolean isClear(String host) {
    return addresses.containsKey(host) || !HostName.isName(host);
  }

  /** Notes whether a name has been found. */
  public void found(String name, boolean isFound) {
    if (isFound) {
      gone.remove(name);
    } else if (addresses.containsKey(name)) {
      gone.add(name);
    }
  }

  public boolean isGone(Endpoint at) {
    return gone.contains(at.host());
  }

  /** Whether somebody who speaks of the same place means a node. A name outranks a lost one. */
  public boolean mayMean(Endpoint said, Endpoint node) {
    return !isGone(node) || !HostName.isName(said.host());
  }

  /** Notes what a name leads to; whether that is news. */
  public boolean learn(String name, String address) {
    boolean hasRoom = addresses.size() < MOST || addresses.containsKey(name);
    return hasRoom && !address.equals(addresses.put(name, address));
  }

  /** Whether a name must be looked up because of a primary, and was not wanted for it yet. */
  boolean want(String name, String primary) {
    return wanted.size() < MOST && wanted.add(new Wanted(name, primary));
  }

  /** The primaries for which a name was wanted, which it no longer is. */
  public List<String> answered(String name) {
    List<String> primaries = new ArrayList<>();
    wanted.removeIf(w -> w.name().equals(name) && primaries.add(w.primary()));
    return primaries;
  }

  /**
   * What must be found again after a restart: DNS may not know a machine that is gone.
   *
   * @param nodes the addresses by which nodes are known
   */
  public Map<String, String> remembered(Stream<Endpoint> nodes) {
    if (isEmpty()) {
      return Map.of();
    }
    Map<String, String> used = new LinkedHashMap<>();
    nodes.forEach(
        at -> {
          String address = addresses.get(at.host());
          if (address != null) {
            used.put(at.host(), address);
          }
        });
    return used;
  }

  void pass(Archive archive) {
    List<Lead> leads =
        addresses.entrySet().stream().map(e -> new Lead(e.getKey(), e.getValue())).toList();
    for (Lead lead : archive.list(Lead.class, leads)) {
      addresses.put(lead.name(), lead.address());
    }
    gone.addAll(archive.list(String.class, List.copyOf(gone)));
    wanted.addAll(archive.list(Wanted.class, List.copyOf(wanted)));
  }
}
