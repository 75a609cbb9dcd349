package io.sentinelha.cli.base;

import io.sentinelha.core.engine.TextRule;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A connection to a supervisor. Every failure is thrown as a {@link Refusal}. */
public final class Session implements AutoCloseable {

  /** An event that the supervisor published. */
  public record Event(String name, String details) {

    public boolean concerns(String master) {
      return (" " + details + " ").contains(" " + master + " ");
    }
  }

  private final Target target;
  private final RespClient client;
  private final int patienceMillis;

  Session(Target target, RespClient client, Duration patience) {
    this.target = target;
    this.client = client;
    this.patienceMillis = (int) Math.min(Integer.MAX_VALUE, patience.toMillis());
  }

  void logIn(String user, String password) {
    try {
      call("AUTH", user, password);
    } catch (Refusal e) {
      close();
      throw e;
    }
  }

  /** Sends a SENTINEL subcommand. */
  public Answer ask(List<String> words) {
    List<String> all = new ArrayList<>(words);
    all.add(0, "SENTINEL");
    return call(all.toArray(String[]::new));
  }

  /** Subscribes to all events. Afterwards only {@link #nextEvent} may be called. */
  public void subscribe() {
    call("PSUBSCRIBE", "*");
  }

  /** Waits for the next event, and pings an idle supervisor to detect a dead connection. */
  public Event nextEvent() {
    while (true) {
      List<String> words;
      try {
        words = new Answer(client.receive(patienceMillis)).texts();
      } catch (SocketTimeoutException e) {
        words = call("PING").texts();
      } catch (IOException e) {
        throw target.unreachable(e);
      }
      if (words.size() == 4) {
        return new Event(words.get(2), words.get(3));
      }
    }
  }

  private Answer call(String... words) {
    try {
      client.send(words);
      RespValue reply = client.receive(patienceMillis);
      if (reply instanceof RespValue.ErrorReply error) {
        throw refusal(error);
      }
      return new Answer(reply);
    } catch (IOException e) {
      throw target.unreachable(e);
    }
  }

  private Refusal refusal(RespValue.ErrorReply error) {
    String text = TextRule.visible(error.message());
    if (text.startsWith("ERR No such master")) {
      return new Refusal(Refusal.NO_SUCH_PRIMARY, "no such master: see 'sentinel masters'");
    }
    if (text.startsWith("ERR unknown subcommand") || text.startsWith("ERR Unknown sentinel")) {
      return new Refusal(
          Refusal.FAILED,
          target.address()
              + " does not support this command: it is a Redis Sentinel or an older version");
    }
    if (text.startsWith("ERR unknown command")) {
      return new Refusal(
          Refusal.FAILED, target.address() + " is a data node, not a supervisor: check --port");
    }
    return switch (error.code()) {
      case "NOAUTH", "WRONGPASS", "NOPERM" ->
          new Refusal(
              Refusal.NOT_LET_IN,
              target.address()
                  + " denied access: "
                  + text
                  + " (set REDISCLI_AUTH, and --user if needed)");
      case "DENIED" -> target.unreachable(new IOException(text));
      default -> new Refusal(Refusal.FAILED, text);
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
