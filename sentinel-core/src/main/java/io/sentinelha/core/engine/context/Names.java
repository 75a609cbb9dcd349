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
 * Caches the last resolved address of each host name. A node that is known by name keeps that name;
 * its address serves only to recognize the same node in INFO replies and hellos.
 */
public final class Names {

  /** A limit is needed because any sender of hellos can make up names. */
  private static final int MOST = 10_000;

  private static final Comparator<String> AS_IN_DNS = Comparator.comparing(HostName::comparable);

  /** A pending lookup, and the master whose INFO or hello contained the name. */
  record Wanted(String name, String primary) {}

  /** A cache entry, as stored in a checkpoint. */
  record Lead(String name, String address) {}

  private final Map<String, String> addresses = new TreeMap<>(AS_IN_DNS);
  private final Set<Wanted> wanted = new LinkedHashSet<>();

  /** Names that no longer resolve. Their last addresses may have been reassigned. */
  private final Set<String> gone = new TreeSet<>(AS_IN_DNS);

  Names(Map<String, String> remembered) {
    addresses.putAll(remembered);
  }

  public boolean isEmpty() {
    return addresses.isEmpty();
  }

  /** Replaces a host name by its last resolved address, if there is one. */
  public Endpoint place(Endpoint at) {
    String address = addresses.isEmpty() ? null : addresses.get(at.host());
    return address == null ? at : new Endpoint(address, at.port());
  }

  /** Whether the host is an address or a resolved name. */
  boolean isClear(String host) {
    return addresses.containsKey(host) || !HostName.isName(host);
  }

  /** Notes whether a name still resolves. */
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

  /**
   * Whether an address can refer to a node. Another host name cannot if the node's name is gone.
   */
  public boolean mayMean(Endpoint said, Endpoint node) {
    return !isGone(node) || !HostName.isName(said.host());
  }

  /** Stores a name's address; returns whether it changed. */
  public boolean learn(String name, String address) {
    boolean hasRoom = addresses.size() < MOST || addresses.containsKey(name);
    return hasRoom && !address.equals(addresses.put(name, address));
  }

  /** Registers a lookup; returns false if it is already pending for this master. */
  boolean want(String name, String primary) {
    return wanted.size() < MOST && wanted.add(new Wanted(name, primary));
  }

  /** Ends a lookup and returns the masters that waited for it. */
  public List<String> answered(String name) {
    List<String> primaries = new ArrayList<>();
    wanted.removeIf(w -> w.name().equals(name) && primaries.add(w.primary()));
    return primaries;
  }

  /** The entries for these nodes. They are saved, because DNS may forget a machine that is down. */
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
