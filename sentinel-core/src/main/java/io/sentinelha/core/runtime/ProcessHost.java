package io.sentinelha.core.runtime;

import io.sentinelha.core.command.Host;
import io.sentinelha.core.command.PendingScript;
import io.sentinelha.core.config.Program;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.link.LettuceLinks;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives command handlers access to the running process: its settings, scripts and shutdown. */
final class ProcessHost implements Host {

  private final ServerSettings settings;
  private final Supervisor.Owner owner;
  private final ConfigStore store;
  private final MonotonicClock clock;
  private final Scripts scripts;
  private final Supplier<Listener> listener;
  private final Supplier<LettuceLinks> links;
  private final String runId = Supervisor.newId();
  private volatile ServerSettings.LogLevel level;

  /** The listener and the links are suppliers because they are created after the commands. */
  ProcessHost(
      Supervisor.Owner owner,
      ConfigStore store,
      MonotonicClock clock,
      Scripts scripts,
      Supplier<Listener> listener,
      Supplier<LettuceLinks> links) {
    this.settings = store.file().config().server();
    this.owner = owner;
    this.store = store;
    this.clock = clock;
    this.scripts = scripts;
    this.listener = listener;
    this.links = links;
    this.level = settings.logging().level();
  }

  @Override
  public String version() {
    return owner.version();
  }

  @Override
  public String runId() {
    return runId;
  }

  @Override
  public int port() {
    return settings.listen().port();
  }

  @Override
  public long mostClients() {
    return listener.get().mostClients();
  }

  @Override
  public String configFile() {
    return store.file().name();
  }

  @Override
  public long uptimeSeconds() {
    return TimeUnit.MILLISECONDS.toSeconds(clock.millis());
  }

  @Override
  public String logLevel() {
    return level.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void setLogLevel(String word) {
    level = ServerSettings.LogLevel.valueOf(word.toUpperCase(Locale.ROOT));
    store.setLine("loglevel", logLevel());
    owner.logLevel().accept(level);
  }

  @Override
  public void setLine(String directive, String value) {
    store.setLine(directive, value);
  }

  @Override
  public boolean keepsScripts() {
    return store.file().config().denyScriptsReconfig();
  }

  @Override
  public boolean canRun(String path) {
    return Program.canRun(settings.daemon().directory(), path);
  }

  @Override
  public void lookUp(String name, Consumer<Boolean> then) {
    links.get().lookUp(name, address -> then.accept(address.isPresent()));
  }

  @Override
  public List<PendingScript> scripts() {
    return scripts.pending();
  }

  @Override
  public void shutDown() {
    owner.shutDown();
  }
}
