package io.sentinelha.core.engine.context;

import static io.sentinelha.core.engine.HostName.comparable;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Caches the last resolved address of each host name. A node that is known by name keeps that name;
 * its address serves only to recognize the same node in INFO replies and hellos.
 */
public final class HostNameCache {

  /** A limit is needed because any sender of hellos can make up names. */
  private static final int MAX_NAMES = 10_000;

  /** A pending lookup, and the master whose INFO or hello contained the name. */
  record PendingLookup(String name, String master) {}

  /** By {@link HostName#comparable} name, like the set below. */
  private final Map<String, String> addresses = new LinkedHashMap<>();

  private final Set<PendingLookup> pending = new LinkedHashSet<>();

  /** Names whose last lookup has failed. They keep their last addresses. */
  private final Set<String> unresolvable = new LinkedHashSet<>();

  /** Those of them whose last address DNS has returned for another name since. */
  private final Set<String> superseded = new LinkedHashSet<>();

  /** The addresses of each dual-stack name, in alphabetical order. */
  private final Map<String, List<String>> dualStack = new LinkedHashMap<>();

  /** For each of those addresses, the first one of its name. */
  private final Map<String, String> machines = new LinkedHashMap<>();

  HostNameCache(Map<String, String> remembered) {
    remembered.forEach((name, address) -> addresses.put(comparable(name), address));
  }

  public boolean isEmpty() {
    return addresses.isEmpty();
  }

  /** Replaces a host name by its last resolved address, if there is one. */
  public Endpoint resolve(Endpoint at) {
    String address = addresses.isEmpty() ? null : addresses.get(comparable(at.host()));
    return address == null ? at : new Endpoint(address, at.port());
  }

  /** Equal for all names and addresses that are known to lead to one process. Never announced. */
  public Endpoint placeOf(Endpoint at) {
    Endpoint resolved = resolve(at);
    String machine = machines.get(resolved.host());
    return machine == null ? resolved : new Endpoint(machine, at.port());
  }

  /** Stores all addresses of a name; returns whether that changes any {@link #placeOf place}. */
  public boolean storeAll(String name, List<String> all) {
    boolean changed;
    if (HostName.isOneMachine(all) && addresses.containsKey(comparable(name))) {
      List<String> sorted = new ArrayList<>(new TreeSet<>(all));
      changed = !sorted.equals(dualStack.put(comparable(name), sorted));
    } else {
      changed = dualStack.remove(comparable(name)) != null;
    }
    if (changed) {
      // A deleted name's addresses may have gone to different machines since.
      dualStack.keySet().removeIf(other -> unresolvable.contains(other) && overlaps(other, all));
      indexMachines();
    }
    return changed;
  }

  private boolean overlaps(String name, List<String> all) {
    return !Collections.disjoint(dualStack.getOrDefault(name, List.of()), all);
  }

  private void indexMachines() {
    machines.clear();
    dualStack.values().forEach(all -> all.forEach(address -> machines.put(address, all.get(0))));
  }

  /** All addresses of each name, by its {@link HostName#comparable} form. */
  public Map<String, List<String>> snapshot() {
    Map<String, List<String>> all = new HashMap<>(dualStack);
    addresses.forEach((name, address) -> all.putIfAbsent(name, List.of(address)));
    return Collections.unmodifiableMap(all);
  }

  /** Whether the host is an address or a resolved name. */
  boolean isResolved(String host) {
    return addresses.containsKey(comparable(host)) || !HostName.isName(host);
  }

  /** Notes the result of a lookup. */
  public void lookedUp(String name, Optional<String> address) {
    if (address.isPresent()) {
      unresolvable.remove(comparable(name));
      superseded.remove(comparable(name));
      unresolvable.stream()
          .filter(other -> address.get().equals(addresses.get(other)))
          .forEach(superseded::add);
    } else if (addresses.containsKey(comparable(name))) {
      unresolvable.add(comparable(name));
    }
  }

  public boolean isUnresolvable(Endpoint at) {
    return unresolvable.contains(comparable(at.host()));
  }

  /** Whether the name does not resolve, and another name has its last address now. */
  public boolean isSuperseded(Endpoint at) {
    return superseded.contains(comparable(at.host()));
  }

  /** Whether an address can refer to a node. The name that has superseded the node's cannot. */
  public boolean mayReferTo(Endpoint reported, Endpoint node) {
    return !isSuperseded(node) || !HostName.isName(reported.host());
  }

  /** Stores a name's address; returns whether it changed. */
  public boolean store(String name, String address) {
    boolean hasCapacity = addresses.size() < MAX_NAMES || addresses.containsKey(comparable(name));
    return hasCapacity && !address.equals(addresses.put(comparable(name), address));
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
    nodes.forEach(at -> {
      String address = addresses.get(comparable(at.host()));
      if (address != null) {
        used.put(at.host(), address);
      }
    });
    return Collections.unmodifiableMap(used);
  }
}
