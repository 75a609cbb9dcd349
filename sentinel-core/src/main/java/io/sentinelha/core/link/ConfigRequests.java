package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.ServerSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests that read and change a node's settings. Many servers deny CONFIG on purpose,
 * so a refusal does not count as a fault of the link.
 */
record ConfigRequests(
    Effect.Open open, CommandSender to, RewriteCheck check, Consumer<Event> sink) {

  private static final Logger log = LoggerFactory.getLogger(ConfigRequests.class);

  private static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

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

  /** Servers before version 7 take one setting in each command. */
  void set(LinkRequest.SetConfig request) {
    Runnable answer = () -> sink.accept(new Event.ConfigChanged(open.link(), open.attempt()));
    List<ServerSetting> settings = request.settings();
    if (request.rewrites()) {
      settings.forEach(setting -> send(command(setting)));
      check.run(() -> to.query(REWRITE, _ -> answer.run()), answer);
    } else {
      settings.subList(0, settings.size() - 1).forEach(setting -> send(command(setting)));
      to.query(command(settings.getLast()), _ -> answer.run());
    }
  }

  void save(LinkRequest.SaveConfig request) {
    check.run(() -> saveChecked(request), () -> answerSave(false));
  }

  /** In a transaction, so that no peer restores the running values before the file is written. */
  private void saveChecked(LinkRequest.SaveConfig request) {
    send(List.of("MULTI"));
    request.saved().forEach(setting -> send(command(setting)));
    send(REWRITE);
    request.running().forEach(setting -> send(command(setting)));
    to.transaction(
        answer -> {
          Optional<String> error = answer.error().or(() -> firstRefusal(answer));
          error.ifPresent(this::logUnsaved);
          answerSave(error.isEmpty());
        },
        "EXEC");
  }

  private void answerSave(boolean isSaved) {
    sink.accept(new Event.ConfigSaved(open.link(), open.attempt(), isSaved));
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
