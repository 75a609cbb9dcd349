package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes requests: looks up the command, runs the guards and the handler, and records statistics.
 */
public class Dispatcher {

  private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

  private static final long HTTP_WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final CommandServer server;

  /** Copied on write, because an observer may be added or removed during iteration. */
  private CommandObserver[] observers = {};

  private final List<SlowCommandObserver> slowObservers = new ArrayList<>();

  /** The lowest threshold of the slow-command observers. */
  private long slowNanos = Long.MAX_VALUE;

  private boolean tracksLatency;
  private long lastHttpNanos;

  public Dispatcher(CommandServer server) {
    this.server = server;
    this.lastHttpNanos = server.clock().nanos() - HTTP_WARNING_NANOS;
  }

  public final void observe(CommandObserver observer) {
    observers = Arrays.copyOf(observers, observers.length + 1);
    observers[observers.length - 1] = observer;
  }

  @SuppressWarnings("ReferenceEquality") // Only this registration ends.
  public final void removeObserver(CommandObserver observer) {
    observers = Arrays.stream(observers).filter(o -> o != observer).toArray(CommandObserver[]::new);
  }

  public final void add(SlowCommandObserver observer) {
    slowObservers.add(observer);
    thresholdsChanged();
  }

  /** Call when an observer's threshold has changed. */
  public final void thresholdsChanged() {
    slowNanos =
        slowObservers.stream()
            .mapToLong(SlowCommandObserver::thresholdNanos)
            .min()
            .orElse(Long.MAX_VALUE);
  }

  /** Enables the per-command latency histograms. */
  public final void tracksLatency(boolean yes) {
    tracksLatency = yes;
  }

  private void slow(ServerClient client, Command command, Args args, long nanos) {
    for (SlowCommandObserver observer : slowObservers) {
      if (nanos >= observer.thresholdNanos()) {
        observer.slow(client, command, args, nanos);
      }
    }
  }

  /**
   * Runs or queues one request.
   *
   * @return false if the request must be retried later, for example after a pause
   */
  public final boolean execute(ServerClient client, Args args) {
    client.requests++;
    boolean handled = process(client, args);
    if (!handled) {
      client.requests--;
    } else if (!client.isBlocked()) {
      client.nextReply();
    }
    return handled;
  }

  private boolean process(ServerClient client, Args args) {
    Command command = server.commands().find(args);
    if (command == null) {
      if (args.is(0, "POST") || args.is(0, "Host:")) {
        closeHttpClient(client);
      } else {
        reject(client, null, unknown(args));
      }
      return true;
    }
    if (command.isContainer()) {
      Command sub = command.subcommand(args);
      if (sub != null) {
        command = sub;
      } else if (args.count() > 1 || !command.hasHandler()) {
        reject(
            client, command, args.count() > 1 ? unknownSub(command, args) : command.wrongArity());
        return true;
      }
    }
    if (!command.acceptsArgumentCount(args.count())) {
      reject(client, command, command.wrongArity());
      return true;
    }
    CommandError error = server.guards().check(client, command, args);
    if (error != null) {
      reject(client, command, error);
      return true;
    }
    if ((server.pause().isActive() && server.pause().holds(client, mayWrite(client, command, args)))
        || mustWait(client, command, args)) {
      server.clients().pause(client);
      return false;
    }
    if (mayTakeLong(client, command) && client.transport().postponesLongCommand()) {
      return false;
    }
    accept(client, command, args);
    return !client.isPaused();
  }

  /** Whether a request waits as in a pause, until {@link ClientRegistry#resumePaused}. */
  protected boolean mustWait(ServerClient client, Command command, Args args) {
    return false;
  }

  /** Whether the command may run so long that other clients must be served meanwhile. */
  protected boolean mayTakeLong(ServerClient client, Command command) {
    return false;
  }

  /** Closes a connection that sends HTTP, to stop cross-protocol attacks through a browser. */
  private void closeHttpClient(ServerClient client) {
    long now = server.clock().nanos();
    // Rate-limited as in Redis, or it could fill the disk.
    if (now - lastHttpNanos >= HTTP_WARNING_NANOS) {
      lastHttpNanos = now;
      log.warn(
          "closing client {}: it sent an HTTP request, possibly a cross-protocol attack",
          client.transport().remote());
    }
    client.transport().close();
  }

  /** Whether a request may be replicated, and so must wait while writes are paused. */
  protected boolean mayWrite(ServerClient client, Command command, Args args) {
    return command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE);
  }

  /** Runs a request that has passed all checks. Subclasses may queue it instead. */
  protected void accept(ServerClient client, Command command, Args args) {
    run(new CommandCall(server, client, command, args), client, command, args);
  }

  protected void run(CommandCall running, ServerClient client, Command command, Args args) {
    ReplyBuffer reply = client.reply();
    long errors = reply.errors();
    long counted = server.stats().errors;
    running.begin(client, command, args);
    client.runs(command);
    for (CommandObserver observer : observers) {
      observer.begins(client, command, args);
    }
    try {
      handle(running);
    } catch (CommandError error) {
      reply.error(error.bytes());
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      log.error("command {} failed", command, new RedactedException(e));
      reply.error("ERR internal error");
      server.stats().unexpectedErrors++;
      client.replyPending(false); // The deferred reply may never be completed.
      client.closeAfterReply();
    }
    afterCommand(running, args);
    long nanos = server.elapsed();
    boolean failed = reply.errors() != errors;
    boolean isOwnError = server.stats().errors == counted; // A nested command counts its own.
    if (failed && isOwnError) {
      server.stats().error(reply.lastError());
    }
    count(running, nanos, failed && (isOwnError || command.isScript()));
    client.ran(command, server.now());
    if (nanos >= slowNanos) {
      slow(client, command, args, nanos);
    }
    for (CommandObserver observer : observers) {
      observer.ended(client, command, args, nanos);
      if (!client.isBlocked() && !running.isPipelined()) {
        observer.answered(command, nanos, failed);
      }
    }
  }

  protected void handle(CommandCall call) {
    call.command().handler().run(call);
  }

  private void count(CommandCall call, long nanos, boolean failed) {
    if (call.isResumed()) {
      call.command().stats().recordResumed(nanos, failed);
    } else {
      call.command().stats().recordCall(nanos, failed, tracksLatency);
      server.stats().commands++;
    }
  }

  /**
   * Records the completion of a deferred reply.
   *
   * @param errors the reply's error count before it was written
   */
  final void answered(Command command, long begunNanos, ReplyBuffer reply, long errors) {
    boolean failed = reply.errors() != errors;
    if (failed) {
      server.stats().error(reply.lastError());
    }
    long nanos = server.clock().nanos() - begunNanos;
    for (CommandObserver observer : observers) {
      observer.answered(command, nanos, failed);
    }
  }

  /** Called after the handler, for follow-up work that counts toward the command's duration. */
  protected void afterCommand(CommandCall call, Args args) {}

  protected final void reject(ServerClient client, @Nullable Command command, CommandError error) {
    client.rejected(command, server.now());
    if (command != null) {
      command.stats().reject();
    }
    CommandError sent = onRejected(client, command, error);
    client.reply().error(sent.bytes());
    server.stats().error(sent.bytes());
  }

  /** Called when a request is rejected. Returns the error to send. */
  protected CommandError onRejected(
      ServerClient client, @Nullable Command command, CommandError error) {
    return error;
  }

  private static CommandError unknownSub(Command command, Args args) {
    return CommandError.latin(
        "ERR unknown subcommand '%s'. Try %s HELP."
            .formatted(truncate(args.forErrorMessage(1)), command.name().toUpperCase(Locale.ROOT)));
  }

  private CommandError unknown(Args args) {
    StringBuilder beginning = new StringBuilder();
    for (int i = 1; i < args.count() && beginning.length() < 128; i++) {
      String text = args.forErrorMessage(i);
      int remaining = 128 - beginning.length();
      beginning.append('\'').append(text, 0, Math.min(remaining, text.length())).append("' ");
    }
    return CommandError.latin(
        "ERR unknown command '"
            + truncate(args.forErrorMessage(0))
            + "', with args beginning with: "
            + beginning);
  }

  private static String truncate(String text) {
    return text.length() <= 128 ? text : text.substring(0, 128);
  }
}
