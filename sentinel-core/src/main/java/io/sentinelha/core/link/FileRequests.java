package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.FileSettings;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.ServerSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sends the requests about the append-only file of a Redis or Valkey server. */
record FileRequests(Effect.Open open, CommandSender to, Consumer<Event> sink) {

  /** The errors of a server that is busy for a moment, or whose INFO shows what became of it. */
  private static final List<String> PASSING =
      List.of("LOADING", "BUSY", "ERR Background append only", "ERR Can't execute an AOF");

  void readSettings() {
    List<Answer<List<String>>> answers = new ArrayList<>();
    for (String pattern : FileSettings.PATTERNS) {
      to.query(
          List.of("CONFIG", "GET", pattern),
          answer -> {
            answers.add(answer);
            if (answers.size() == FileSettings.PATTERNS.size()) {
              sink.accept(new Event.FileSettingsRead(open.link(), open.attempt(), parse(answers)));
            }
          });
    }
  }

  private static Optional<FileSettings> parse(List<Answer<List<String>>> answers) {
    List<ServerSetting> found =
        answers.stream().flatMap(answer -> ConfigRequests.settings(answer).stream()).toList();
    return answers.stream().anyMatch(answer -> answer.error().isPresent())
        ? Optional.empty()
        : Optional.of(FileSettings.of(found));
  }

  /**
   * A server ignores a setting that does not change, so a restart turns the file off first. The
   * transaction keeps a CONFIG REWRITE from saving that.
   */
  void rewrite(LinkRequest.RewriteFile request) {
    if (!request.isRestart()) {
      to.query(List.of("BGREWRITEAOF"), this::answered);
      return;
    }
    Stream.of(
            "MULTI",
            "CONFIG SET appendonly no",
            "CONFIG SET appendonly yes",
            "CLIENT KILL TYPE normal")
        .forEach(command -> to.query(List.of(command.split(" ")), answer -> {}));
    to.transaction(this::answered, "EXEC");
  }

  private void answered(Answer<?> answer) {
    boolean isRefused =
        answer.error().filter(error -> PASSING.stream().noneMatch(error::startsWith)).isPresent();
    sink.accept(new Event.FileRewriteAnswered(open.link(), open.attempt(), isRefused));
  }
}
