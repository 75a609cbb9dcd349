package io.sentinelha.proxy;

import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.resp.server.ListenException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and ends the service for each master. Once the proxy runs, only the control thread changes
 * them; {@link #all} and {@link #find} may be called on any thread.
 */
final class ServedMasters {
  private static final Logger log = LoggerFactory.getLogger(ServedMasters.class);

  private final ProxyResources resources;
  private final Listeners listeners;
  private final List<MasterService> services = new CopyOnWriteArrayList<>();
  private final List<MasterService> notListening = new ArrayList<>();

  /** The removed masters whose clients still get their last replies, and until when. */
  private final Map<MasterService, Long> draining = new HashMap<>();

  ServedMasters(ProxyResources resources, Listeners listeners) {
    this.resources = resources;
    this.listeners = listeners;
  }

  List<MasterService> all() {
    return List.copyOf(services);
  }

  Optional<MasterService> find(String name) {
    return services.stream().filter(service -> service.section.name.equals(name)).findFirst();
  }

  /** If a port cannot be opened, the master is left out. */
  void add(MasterSection master) throws ListenException {
    // Supervisors know a proxy once for each name, so the older service must deregister first.
    draining.replaceAll((old, until) -> old.section.name.equals(master.name) ? 0 : until);
    closeDrained();
    MasterService service = new MasterService(resources, master);
    services.add(service);
    service.onEachGroup(SessionGroup::start);
    if (resources.config.sharesPorts()) {
      notListening.add(service);
      log.info(
          "Not listening for {} until a supervisor names its master, because of reuse-port."
              + " If this lasts, check the master's name, the login and the sentinels {}",
          master.name,
          master.supervisors());
    } else {
      listen(service);
    }
  }

  private void listen(MasterService service) throws ListenException {
    try {
      listeners.open(service);
    } catch (ListenException | IllegalArgumentException e) {
      remove(service);
      throw e;
    }
  }

  /**
   * Closes the master's ports, and gives its clients {@code shutdown-timeout} for their replies.
   */
  void remove(MasterService service) {
    listeners.close(service);
    services.remove(service);
    notListening.remove(service);
    resources.config.masters.remove(service.section);
    service.onEachGroup(group -> group.stop(0));
    draining.put(service, resources.nowMillis() + 1_000 * resources.config.shutdownTimeout.value());
  }

  void tick() {
    services.forEach(MasterService::tick);
    draining.keySet().forEach(MasterService::tick);
    closeDrained();
  }

  private void closeDrained() {
    Map.copyOf(draining)
        .forEach((service, until) -> {
          if (service.clients.get() == 0 || resources.nowMillis() >= until) {
            draining.remove(service);
            service.close();
            service.onEachGroup(SessionGroup::close);
          }
        });
  }

  /** A shared port would take clients from a proxy that can serve them, so it opens only now. */
  void listenForKnownMasters() throws ListenException {
    for (MasterService service : List.copyOf(notListening)) {
      if (service.status().address().isPresent()) {
        notListening.remove(service);
        listen(service);
      }
    }
  }

  void close() {
    services.forEach(MasterService::close);
    draining.keySet().forEach(MasterService::close);
  }
}
