package io.sentinelha.server.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.loop.HeapRoom;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.DataSession.Queued;
import io.sentinelha.server.keyspace.Execution;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes requests one at a time, queues the commands of a transaction, and propagates the
 * resulting writes.
 */
public final class Executor extends Dispatcher implements Execution {

  private static final byte[] QUEUED = "+QUEUED\r\n".getBytes(ISO_8859_1);

  /** Commands that run immediately even inside MULTI. */
  private static final Set<String> CONTROLS =
      Set.of("exec", "discard", "multi", "watch", "quit", "reset");

  /** The approximate RESP framing overhead of one propagated argument. */
  private static final long FRAME_BYTES = 12;

  private final Engine engine;
  private @Nullable Call call;
  private @Nullable Client current;
  private boolean inTransaction;
  private boolean inScript;
  private @Nullable ReplyGate gate;
  private BiPredicate<Command, Args> isReadingScript = (command, args) -> false;

  Executor(Engine engine) {
    super(engine);
    this.engine = engine;
  }

  /** Installs the gate that may delay replies; null removes it. */
  public void gate(@Nullable ReplyGate other) {
    gate = other;
  }

  /** Whether a command runs immediately even inside MULTI. */
  static boolean isControl(Command command) {
    return CONTROLS.contains(command.fullName());
  }

  boolean isInTransaction() {
    return inTransaction;
  }

  /** Sets the test for whether a request runs a script that is declared read-only. */
  public void readingScripts(BiPredicate<Command, Args> test) {
    isReadingScript = test;
  }

  @Override
  protected boolean mayWrite(Client client, Command command, Args args) {
    if (isExec(command)) {
      return queued(client).stream().anyMatch(q -> mayWrite(client, q.command(), q.args()));
    }
    return super.mayWrite(client, command, args)
        && !(command.isScript() && isReadingScript.test(command, args));
  }

  @Override
  protected void accept(Client client, Command command, Args args) {
    DataSession session = DataSession.of(client);
    List<Queued> queue = session.queue;
    if (queue != null && isExec(command) && !HeapRoom.OF_PROCESS.carries(session.queuedBytes)) {
      refuse(client, command, CommandError.TOO_MUCH_AT_ONCE); // The heap has filled up since MULTI.
      return;
    }
    if (queue == null || isControl(command)) {
      top(client, command, args);
      return;
    }
    if (!session.queueBroken && !session.watchedChanged) { // Otherwise EXEC will run nothing.
      session.queuedBytes += args.size() + FRAME_BYTES * args.count();
      if (!HeapRoom.OF_PROCESS.carries(session.queuedBytes)) {
        queue.clear();
        session.queuedBytes = 0;
        refuse(client, command, CommandError.TOO_MUCH_AT_ONCE);
        return;
      }
      queue.add(new Queued(command, args.copy()));
    }
    client.reply().raw(QUEUED);
  }

  /**
   * Runs or queues a command from the AOF or the replication stream, without access checks.
   *
   * @return false, with nothing done, if the command is unknown or has the wrong arity
   */
  public boolean replay(Client client, Args written) {
    Args args = NewerForms.plain(written);
    Command command = engine.commands().findWritten(args);
    if (command != null && command.isContainer()) {
      Command sub = command.subcommand(args);
      command = sub != null || command.hasHandler() ? sub == null ? command : sub : null;
    }
    if (command == null || !command.takes(args.count())) {
      return false;
    }
    List<Queued> queue = DataSession.of(client).queue;
    if (queue != null && !isControl(command)) {
      queue.add(new Queued(command, args.copy()));
    } else {
      top(client, command, args);
    }
    return true;
  }

  @Override
  public @Nullable Client running() {
    return current;
  }

  /** The commands that a client has queued; empty outside a transaction. */
  private static List<Queued> queued(Client client) {
    List<Queued> queue = DataSession.of(client).queue;
    return queue == null ? List.of() : queue;
  }

  private static boolean isExec(Command command) {
    return command.name().equals("exec");
  }

  /** Whether a request is a write. EXEC is one if any queued command is. */
  public static boolean changesData(Client client, Command command) {
    return isExec(command)
        ? queued(client).stream().anyMatch(queued -> queued.command().has(CommandFlag.WRITE))
        : command.has(CommandFlag.WRITE);
  }

  /** Whether a request has a flag. EXEC has it only if all queued commands have it too. */
  public static boolean has(Client client, Command command, CommandFlag flag) {
    return command.has(flag)
        && (!isExec(command)
            || queued(client).stream().allMatch(queued -> queued.command().has(flag)));
  }

  @Override
  protected boolean mayTakeLong(Client client, Command command) {
    return client.isInTransaction()
        ? isExec(command) && queued(client).stream().anyMatch(q -> q.command().isScript())
        : command.isScript();
  }

  @Override
  public boolean isInScript() {
    return inScript;
  }

  /**
   * Runs a script atomically: the clock is frozen, no command blocks, and the writes are propagated
   * together.
   */
  public Object asScript(Supplier<Object> script) {
    boolean wasInTransaction = inTransaction;
    inTransaction = true;
    inScript = true;
    engine.holdTime(true);
    try {
      return script.get();
    } finally {
      engine.holdTime(false);
      engine.propagator().mute(false);
      inScript = false;
      inTransaction = wasInTransaction;
    }
  }

  /** Runs a command called by a script. The caller has already checked access. */
  public void runForScript(Client client, Command command, Args args) {
    run(new Call(engine, client, command, args), client, command, args);
  }

  private void top(Client client, Command command, Args args) {
    if (inScript) { // One of the few commands allowed while a script is busy; none of them writes.
      runForScript(client, command, args);
      return;
    }
    Client outer = current;
    Call running = call;
    if (running == null || outer != null) { // Nested: DEBUG LOADAOF replays other commands.
      running = new Call(engine, client, command, args);
      call = outer == null ? running : call;
    }
    current = client;
    ReplyGate watching = gate;
    if (watching != null) {
      watching.begins(client, command);
    }
    run(running, client, command, args);
    engine.propagator().flush();
    if (watching != null) {
      watching.ended(client);
    }
    engine.blocking().serve();
    engine.invalidations().send();
    current = outer;
  }

  @Override
  public boolean rerun(Client client, Command command, Args args, byte @Nullable [] readyKey) {
    CommandError refusal = engine.access().check(client, command, args, false);
    if (refusal != null) { // The client has lost the permission while it was blocked.
      refuse(client, command, refusal);
      return true;
    }
    Call again = new Call(engine, client, command, args);
    again.readyKey(readyKey);
    Client before = current;
    current = client;
    ReplyGate watching = gate;
    if (watching != null) {
      watching.begins(client, command);
    }
    run(again, client, command, args);
    engine.propagator().flush();
    if (watching != null) {
      watching.ended(client);
    }
    current = before;
    return !again.isWaiting();
  }

  @Override
  public void timedOut(Client client, Runnable writeReply) {
    if (gate == null) {
      writeReply.run();
    } else {
      gate.timedOut(client, writeReply);
    }
  }

  @Override
  public void runAll(Client client, List<Queued> queue) {
    Call inner =
        new Call(
            engine,
            client,
            queue.isEmpty() ? noCommand() : queue.get(0).command(),
            Args.of("exec"));
    inTransaction = true;
    try {
      for (Queued each : queue) {
        CommandError refusal = engine.access().check(client, each.command(), each.args(), true);
        if (refusal == null) {
          run(inner, client, each.command(), each.args());
        } else {
          refuse(client, each.command(), refusal);
        }
      }
    } finally {
      inTransaction = false;
      // The clock was frozen; woken clients must not see keys that have expired since.
      engine.updateTime();
    }
  }

  private Command noCommand() {
    return engine.commands().all().get(0);
  }

  @Override
  protected void run(
      io.sentinelha.resp.server.Call running, Client client, Command command, Args args) {
    ReplyGate watching = gate;
    if (watching != null) {
      watching.runs(command, args);
    }
    super.run(running, client, command, args);
  }

  @Override
  protected void hasRun(io.sentinelha.resp.server.Call ended, Args args) {
    Call running = (Call) ended;
    running.account();
    engine.addChanges(running.dirty());
    if (running.isEffective()) {
      if (inTransaction) {
        engine.propagator().also(running.db().index(), args);
      } else {
        engine.propagator().only(running.db().index(), args);
      }
    }
  }

  @Override
  protected CommandError refused(Client client, @Nullable Command command, CommandError refusal) {
    if (command != null && command.name().equals("exec")) {
      CommandError told = engine.transactions().abort(client, refusal);
      engine.observed().monitors().ended(client, command, Args.of("exec"), 0);
      return told;
    }
    engine.transactions().fail(client);
    return refusal;
  }
}
