package io.sentinelha.proxy.session;

import io.sentinelha.resp.RequestEncoder;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * MULTI and WATCH, as far as the client has seen replies. The queued commands stay in the {@link
 * RequestLog}, from where they are replayed.
 */
final class TransactionState {
  private boolean open;
  private long bodyStart;
  private int bodyReplies;

  /** Whether EXEC must fail on any other server, for example because the client saw an error. */
  private boolean failed;

  private boolean sawError;
  private boolean moved;
  private boolean refused;
  private boolean watching;
  private boolean watchLost;
  private boolean permitted;

  /** Queued commands such as SELECT, which take effect with EXEC, by their position. */
  private final Map<Integer, List<String>> settings = new HashMap<>();

  private long settingsBytes;

  private int queued;

  /** The positions of the scans among the queued commands; null if there is none. */
  private @Nullable BitSet scans;

  boolean isOpen() {
    return open;
  }

  boolean isInUse() {
    return open || watching;
  }

  boolean hasFailed() {
    return failed;
  }

  /** The server has answered a command of the transaction by saying that it takes no writes. */
  void onRefused() {
    refused = true;
  }

  /** Whether an EXECABORT would come from a switch or an outage, and not from a wrong command. */
  boolean isClientBlameless() {
    return open && (refused || (moved && !sawError));
  }

  long bodyStart() {
    return bodyStart;
  }

  /** Whether EXEC must fail, because changes to the watched keys may have gone unnoticed. */
  boolean isWatchLost() {
    return watchLost;
  }

  /**
   * Whether this user's last MULTI succeeded. Otherwise the commands behind a MULTI might be
   * executed instead of queued, and it would be unsafe to send them again.
   */
  boolean isPermitted() {
    return permitted;
  }

  void userChanged() {
    permitted = false;
  }

  /** A queued command has no meaning on another server. */
  void bindToServer() {
    failed = true;
  }

  /** Whether the proxy must look at the single results of EXEC. */
  boolean hasScansOrSettings() {
    return scans != null || !settings.isEmpty();
  }

  BitSet queuedScans() {
    return scans == null ? new BitSet() : scans;
  }

  void queueSetting(List<String> args) {
    settings.put(queued, args);
    settingsBytes += SessionState.size(args);
  }

  long retainedBytes() {
    return settingsBytes;
  }

  Map<Integer, List<String>> queuedSettings() {
    return settings;
  }

  /** The client gets a reply to a request that ends at this offset. */
  void onReply(CommandKind kind, boolean isError, long requestEnd) {
    boolean ends =
        kind == CommandKind.EXEC
            ? open
            : !isError && (kind == CommandKind.DISCARD || kind == CommandKind.RESET);
    if (ends) {
      open = false;
      settings.clear();
      settingsBytes = 0;
      queued = 0;
      scans = null;
      unwatch();
    } else if (open) {
      bodyReplies++;
      sawError |= isError && kind.isQueued();
      failed |= sawError;
      if (!isError && kind.isQueued()) {
        onQueued(kind);
      }
    } else if (kind == CommandKind.MULTI) {
      open = !isError;
      permitted = !isError;
      bodyStart = requestEnd;
      bodyReplies = 0;
      failed = false;
      sawError = false;
      moved = false;
      refused = false;
    } else if (kind == CommandKind.WATCH && !isError) {
      watching = true;
    } else if (kind == CommandKind.UNWATCH && !isError) {
      unwatch();
    }
  }

  private void onQueued(CommandKind kind) {
    if (kind == CommandKind.SCAN) {
      scans = scans == null ? new BitSet() : scans;
      scans.set(queued);
    }
    queued++;
  }

  private void unwatch() {
    watching = false;
    watchLost = false;
  }

  /** Adds the commands that reopen the transaction on a new connection. */
  void replay(RequestLog requests, Collection<InternalCommand> into) {
    watchLost = watching;
    if (!open) {
      return;
    }
    moved = true;
    into.add(InternalCommand.required(List.of("MULTI"), 1));
    if (failed || !requests.isKept(bodyStart)) {
      // GET without a key makes the server answer EXEC with EXECABORT.
      into.add(InternalCommand.optional(RequestEncoder.encode(List.of("GET")), 1));
    } else if (bodyReplies > 0) {
      into.add(InternalCommand.optional(requests.answeredSince(bodyStart), bodyReplies));
    }
  }
}
