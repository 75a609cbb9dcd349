package io.sentinelha.core.engine;

import java.util.List;
import java.util.Map;

/**
 * An output of the engine: an action that the runtime carries out, in order and without waiting for
 * the result.
 *
 * <p>Recordings number the types by the {@code permits} clause, so add new ones at its end.
 */
public sealed interface Effect
    permits Effect.Open,
        Effect.Close,
        Effect.Send,
        Effect.Save,
        Effect.Answer,
        Effect.Announce,
        Effect.RecordFailover,
        Effect.Exit,
        Effect.RunScript,
        Effect.LookUp {

  /** Open a connection. Answered by {@code ChannelOpened} or {@code ChannelClosed}. */
  record Open(
      LinkId link,
      ChannelKind kind,
      long attempt,
      Endpoint address,
      Audience audience,
      Credentials credentials,
      Map<String, String> renamedCommands,
      int timeoutMillis)
      implements Effect {}

  /** The kind of the remote end. Only peers may be sent the supervisor's own password. */
  enum Audience {
    DATA_NODE,
    PEER
  }

  /** Close a connection if it still belongs to this attempt. Not answered. */
  record Close(LinkId link, ChannelKind kind, long attempt) implements Effect {}

  /** Send a request on a command connection, after those sent before. */
  record Send(LinkId link, long attempt, LinkRequest request, Map<String, String> renamedCommands)
      implements Effect {}

  /**
   * Save this state. A later version includes all earlier ones, so a queued older one may be
   * skipped. Answered by {@code Saved} or {@code SaveFailed}.
   *
   * @param isRequested an operator's command waits for it, and expects the configuration file to be
   *     rewritten even if the state is the same
   */
  record Save(long version, DurableState state, boolean isRequested) implements Effect {}

  /** Reply to a command. */
  record Answer(long requestId, EngineReply reply) implements Effect {}

  /** Log an event and publish it on the channel of its name. */
  record Announce(Notice notice) implements Effect {}

  /**
   * Add this record to the failover history, replacing an earlier one of the same attempt. The
   * history is informational, so nothing waits for it.
   */
  record RecordFailover(Account account) implements Effect {}

  /**
   * Run an operator's script, without a shell. Not answered.
   *
   * @param command its path and its arguments
   * @param maxRuntimeMillis the script is killed after this time
   * @param retryMillis the delay before a retry, if the script asks for one
   */
  record RunScript(List<String> command, long maxRuntimeMillis, long retryMillis)
      implements Effect {
    public RunScript {
      command = List.copyOf(command);
    }
  }

  /** Resolve a host name. Answered by {@code LookedUp}. */
  record LookUp(String name) implements Effect {}

  /** End the process with this status, as {@code SENTINEL SIMULATE-FAILURE} asked. */
  record Exit(int status) implements Effect {

    /** The same status as in Redis Sentinel. */
    public static final Exit SIMULATED_CRASH = new Exit(99);
  }
}
