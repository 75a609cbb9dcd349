package io.sentinelha.core.runtime;

import io.sentinelha.core.command.PendingScript;
import io.sentinelha.core.command.ProcessAccess;
import io.sentinelha.core.config.ConfigFileStateStore;
import io.sentinelha.core.config.ScriptPaths;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.link.LettuceLinks;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives command handlers access to the running process: its settings, scripts and shutdown. */
final class ProcessHost implements ProcessAccess {

  private final ServerSettings settings;
  private final Supervisor.Owner owner;
  private final ConfigFileStateStore store;

  private final ScriptExecutor scripts;
  private final Supplier<ClientListener> listener;
  private final Supplier<LettuceLinks> links;
  private final Facts facts;
  private volatile ServerSettings.LogLevel level;

  /** The listener and the links are suppliers because they are created after the commands. */
  ProcessHost(
      Supervisor.Owner owner,
      ConfigFileStateStore store,
      ScriptExecutor scripts,
      Supplier<ClientListener> listener,
      Supplier<LettuceLinks> links) {
    this.settings = store.file().config().server();
    this.owner = owner;
    this.store = store;

    this.scripts = scripts;
    this.listener = listener;
    this.links = links;
    this.level = settings.logging().level();
    int port = settings.listen().port() != 0 ? settings.listen().port() : settings.tls().port();
    boolean deniesScripts = store.file().config().denyScriptsReconfig();
    this.facts =
        new Facts(owner.version(), Supervisor.newId(), port, store.file().name(), deniesScripts);
  }

  @Override
  public Facts facts() {
    return facts;
  }

  @Override
  public long maxClients() {
    return listener.get().maxClients();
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
  public void setDirective(String directive, String value) {
    store.setLine(directive, value);
  }

  @Override
  public boolean canRun(String path) {
    return ScriptPaths.canRun(settings.daemon().directory(), path);
  }

  @Override
  public void lookUp(String name, Consumer<Boolean> then) {
    links.get().lookUp(name).thenAccept(address -> then.accept(address.isPresent()));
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
