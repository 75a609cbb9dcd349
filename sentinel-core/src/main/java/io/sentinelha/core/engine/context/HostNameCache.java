package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.StateCodec;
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
public final class HostNameCache {

  /** A limit is needed because any sender of hellos can make up names. */
  private static final int MAX_NAMES = 10_000;

  private static final Comparator<String> AS_IN_DNS = Comparator.comparing(HostName::comparable);

  /** A pending lookup, and the master whose INFO or hello contained the name. */
  record PendingLookup(String name, String master) {}

  /** A cache entry, as stored in a checkpoint. */
  record ResolvedName(String name, String address) {}

  private final Map<String, String> addresses = new TreeMap<>(AS_IN_DNS);
  private final Set<PendingLookup> pending = new LinkedHashSet<>();

  /** Names that no longer resolve. Their last addresses may have been reassigned. */
  private final Set<String> unresolvable = new TreeSet<>(AS_IN_DNS);

  HostNameCache(Map<String, String> remembered) {
    addresses.putAll(remembered);
  }

  public boolean isEmpty() {
    return addresses.isEmpty();
  }

  /** Replaces a host name by its last resolved address, if there is one. */
  public Endpoint resolve(Endpoint at) {
    String address = addresses.isEmpty() ? null : addresses.get(at.host());
    return address == null ? at : new Endpoint(address, at.port());
  }

  /** Whether the host is an address or a resolved name. */
  boolean isResolved(String host) {
    return addresses.containsKey(host) || !HostName.isName(host);
  }

  /** Notes whether a name still resolves. */
  public void found(String name, boolean isFound) {
    if (isFound) {
      unresolvable.remove(name);
    } else if (addresses.containsKey(name)) {
      unresolvable.add(name);
    }
  }

  public boolean isUnresolvable(Endpoint at) {
    return unresolvable.contains(at.host());
  }

  /**
   * Whether an address can refer to a node. Another host name cannot if the node's name is gone.
   */
  public boolean mayReferTo(Endpoint reported, Endpoint node) {
    return !isUnresolvable(node) || !HostName.isName(reported.host());
  }

  /** Stores a name's address; returns whether it changed. */
  public boolean store(String name, String address) {
    boolean hasCapacity = addresses.size() < MAX_NAMES || addresses.containsKey(name);
    return hasCapacity && !address.equals(addresses.put(name, address));
  }

  /** Registers a lookup; returns false if it is already pending for this master. */
  boolean addPending(String name, String master) {
    return pending.size() < MAX_NAMES && pending.add(new PendingLookup(name, master));
  }

  /** Ends a lookup and returns the masters that waited for it. */
  public List<String> completePending(String name) {
    List<String> masters = new ArrayList<>();
    pending.removeIf(w -> w.name().equals(name) && masters.add(w.master()));
    return masters;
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

  void checkpoint(StateCodec archive) {
    List<ResolvedName> entries =
        addresses.entrySet().stream().map(e -> new ResolvedName(e.getKey(), e.getValue())).toList();
    for (ResolvedName entry : archive.list(ResolvedName.class, entries)) {
      addresses.put(entry.name(), entry.address());
    }
    unresolvable.addAll(archive.list(String.class, List.copyOf(unresolvable)));
    pending.addAll(archive.list(PendingLookup.class, List.copyOf(pending)));
  }
}
