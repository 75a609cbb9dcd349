package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.ServerSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests that read and change a node's settings. Many servers deny CONFIG on purpose,
 * so a refusal does not count as a fault of the link.
 */
record ConfigRequests(Effect.Open open, CommandSender to, Consumer<Event> sink) {

  private static final Logger log = LoggerFactory.getLogger(ConfigRequests.class);

  /** Redis 8 and Valkey 9 each list a built-in module, for which they write no line. */
  private static final Pattern LOADED_MODULE = Pattern.compile("module:name=(?!(vectorset|lua),)");

  void read(LinkRequest.ReadConfig request) {
    to.query(
        List.of("CONFIG", "GET", request.pattern()),
        answer ->
            sink.accept(
                new Event.ConfigRead(
                    open.link(), open.attempt(), request.pattern(), settings(answer))));
  }

  /** The reply to CONFIG GET; empty for an error. */
  static List<ServerSetting> settings(Answer<List<String>> answer) {
    List<String> pairs = answer.value().orElse(List.of());
    List<ServerSetting> settings = new ArrayList<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      settings.add(new ServerSetting(pairs.get(i), pairs.get(i + 1)));
    }
    return List.copyOf(settings);
  }

  /** A server before version 6 has no users, and knows neither the setting nor the command. */
  void checkRewrite() {
    AtomicBoolean hasModules = new AtomicBoolean();
    to.query(
        List.of("INFO", "modules"),
        answer ->
            hasModules.set(
                answer.value().orElse(List.of()).stream().anyMatch(LOADED_MODULE.asPredicate())));
    AtomicBoolean lacksAclFile = new AtomicBoolean();
    to.query(
        List.of("CONFIG", "GET", "aclfile"),
        answer -> lacksAclFile.set(answer.value().equals(Optional.of(List.of("aclfile", "")))));
    to.query(
        List.of("ACL", "USERS"),
        answer -> {
          boolean hasOnlyDefault =
              answer.error().isEmpty() && answer.value().orElse(List.of()).size() <= 1;
          sink.accept(
              new Event.RewriteChecked(
                  open.link(),
                  open.attempt(),
                  hasModules.get() || (lacksAclFile.get() && !hasOnlyDefault)));
        });
  }

  /** Servers before version 7 take one setting in each command. */
  void set(LinkRequest.SetConfig request) {
    List<List<String>> commands = new ArrayList<>();
    request.settings().forEach(setting -> commands.add(command(setting)));
    if (request.rewrites()) {
      commands.add(List.of("CONFIG", "REWRITE"));
    }
    commands.subList(0, commands.size() - 1).forEach(this::send);
    to.query(
        commands.getLast(),
        answer -> sink.accept(new Event.ConfigChanged(open.link(), open.attempt())));
  }

  /** In a transaction, so that no peer restores the running values before the file is written. */
  void save(LinkRequest.SaveConfig request) {
    send(List.of("MULTI"));
    request.saved().forEach(setting -> send(command(setting)));
    send(List.of("CONFIG", "REWRITE"));
    request.running().forEach(setting -> send(command(setting)));
    to.transaction(
        answer -> {
          Optional<String> error = answer.error().or(() -> firstRefusal(answer));
          error.ifPresent(this::logUnsaved);
          sink.accept(new Event.ConfigSaved(open.link(), open.attempt(), error.isEmpty()));
        },
        "EXEC");
  }

  private static Optional<String> firstRefusal(Answer<List<Object>> transaction) {
    return transaction.value().stream()
        .flatMap(List::stream)
        .filter(ExecOutput.Refusal.class::isInstance)
        .map(refusal -> ((ExecOutput.Refusal) refusal).text())
        .findFirst();
  }

  private void logUnsaved(String error) {
    log.atInfo()
        .addKeyValue("node", open.address())
        .addKeyValue("says", error)
        .log("The master cannot save a delay of full syncs. Run 'sentinel doctor' for the remedy");
  }

  private static List<String> command(ServerSetting setting) {
    return List.of("CONFIG", "SET", setting.name(), setting.value());
  }

  private void send(List<String> command) {
    to.query(command, answer -> {});
  }
}
