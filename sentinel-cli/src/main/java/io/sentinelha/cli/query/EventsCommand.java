package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.Timestamps;
import io.sentinelha.core.engine.TextValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;

/** The {@code events} command: prints the events that a supervisor publishes. */
@Command(
    name = "events",
    description = {
      "Prints a supervisor's next event or, with --follow, all further events.",
      "",
      "Times are UTC. With --json each event is one line. For past failovers see"
          + " 'sentinel history'."
    },
    footer = {"  sentinel events --follow", "  sentinel events --follow mymaster --json"})
public final class EventsCommand extends ClientCommand {

  private static final Duration RETRY = Duration.ofSeconds(1);

  @Option(
      names = {"-f", "--follow"},
      description = "Continue until interrupted, and reconnect if the supervisor restarts.")
  private boolean follow;

  @Mixin private MasterName.Filter filter = new MasterName.Filter();

  @Override
  public Integer call() {
    Optional<String> master = filter.get();
    master.ifPresent(target::addressOf);
    Poll retries = Poll.every(RETRY);
    boolean wasConnected = false;
    boolean isDisconnectReported = false;
    while (true) {
      try (SupervisorConnection session = target.open()) {
        session.subscribe();
        err().println("waiting for events from " + target.address());
        wasConnected = true;
        isDisconnectReported = false;
        relay(session);
        return 0;
      } catch (CommandFailedException e) {
        if (!follow || !wasConnected || e.status() != CommandFailedException.UNREACHABLE) {
          throw e;
        }
        if (!isDisconnectReported) {
          err().println("lost " + target.address() + "; events are missed until it is back");
        }
        isDisconnectReported = true;
        retries.pause();
      }
    }
  }

  private void relay(SupervisorConnection session) {
    while (true) {
      SupervisorConnection.Event event = session.nextEvent();
      if (filter.get().map(event::concerns).orElse(true)) {
        out().println(line(event));
        if (!follow || isOutputClosed()) {
          return;
        }
      }
    }
  }

  private String line(SupervisorConnection.Event event) {
    String time = Timestamps.TIME.format(Instant.now());
    return wantsJson()
        ? JsonNodeFactory.instance
            .objectNode()
            .put("time", time)
            .put("event", event.name())
            .put("details", event.details())
            .toString()
        : TextValidator.visible(time + " " + event.name() + " " + event.details());
  }
}
