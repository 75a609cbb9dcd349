package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.core.engine.TextValidator;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code wait} command: returns when a server could stop without stopping writes. */
@Command(
    name = "wait",
    description = {
      "Waits until a data server could stop without stopping writes, as "
          + "between the steps of a"
          + " rolling restart.",
      "",
      "Without --node, it waits until every replica confirms writes, every "
          + "supervisor is up, and"
          + " any one server could stop. With --node, it asks only about that "
          + "server. A Redis or"
          + " Valkey master can stop only after 'sentinel prestop' or a switchover."
          + " Changes nothing."
    },
    exitCodeList = {
      "0:the server can stop",
      ClientCommand.NO_SUCH_MASTER,
      "5:the timeout has passed, and it cannot stop; see standard error"
    },
    footer = {
      "  sentinel wait mymaster",
      "  sentinel wait mymaster --node 10.0.0.6:6379 --timeout 30m"
    })
public final class WaitCommand extends ClientCommand {

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--node",
      paramLabel = "HOST:PORT",
      description = "The server's address as shown by 'sentinel status', or a host name for it.")
  private Optional<String> node = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Durations.Wait.class,
      description =
          "How long to wait, as in 30s; a bare number counts milliseconds, and 0 asks once"
              + " (default: 10m).")
  private int timeout = 600_000;

  private Optional<String> address = Optional.empty();

  @Override
  public Integer call() {
    String name = master.get();
    Optional<NodeName> named =
        node.map(text ->
            NodeName.parse(text)
                .orElseThrow(() -> usageError("--node must be HOST:PORT: got '" + text + "'")));
    StopWait wait = new StopWait(target, timeout, err());
    StopWait.Verdict verdict =
        wait.until(
            () -> {
              address = address.or(() -> named.map(n -> find(n, name)));
              return wait.ask(name, address);
            },
            StopWait.Verdict::isYes);
    if (wantsJson()) {
      ResultPrinter.json(
          out(),
          "StopVerdict",
          Map.of(
              "name",
              name,
              "node",
              address.orElse(""),
              "verdict",
              verdict.answer(),
              "reason",
              verdict.reason()));
    } else if (verdict.isYes()) {
      out()
          .println(
              TextValidator.visible(
                  address
                      .map(at -> at + " can stop.")
                      .orElse(
                          name
                              + " is ready: any one server can stop, the master after a switchover.")));
    }
    if (!verdict.isYes()) {
      String subject = address.map(at -> at + " cannot stop: ").orElse(name + " is not ready: ");
      throw new CommandFailedException(
          StopWait.CANNOT_STOP, TextValidator.visible(subject + verdict.reason()));
    }
    return 0;
  }

  private String find(NodeName named, String name) {
    return named
        .in(target.group(name))
        .orElseThrow(() ->
            new CommandFailedException(
                TextValidator.visible(
                    node.orElse("")
                        + " is no node of "
                        + name
                        + "; 'sentinel status' lists them")));
  }
}
