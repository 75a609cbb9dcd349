package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the settings of a library's handshake, which it repeats on a new connection, from those of
 * the application, which it may not.
 *
 * <p>Lettuce and node-redis end their handshake with CLIENT MAINT_NOTIFICATIONS. redis-py and
 * go-redis send it earlier, so theirs lasts until the first ordinary command.
 *
 * <p>node-redis repeats the application's SELECT in its handshake after a disconnect, but not after
 * MOVING. Only a pooled library's SELECT is therefore taken for a part of its options.
 */
final class ClientHandshake {
  private static final List<String> POOLED_LIBRARIES = List.of("redis-py", "go-redis");

  private boolean pooled;
  private boolean optedIn;
  private boolean used;
  private boolean selected;
  private boolean changedAfterOptIn;
  private boolean changedAfterUse;

  void onAnswered(CommandKind kind, @Nullable ExclusiveRequest request) {
    if (kind == CommandKind.NOTIFICATIONS) {
      optedIn = true;
    } else if (kind == CommandKind.SETTING
        && request != null
        && keyword(request.arguments(), 1).equals("setinfo")) {
      onLibraryInfo(request.arguments());
    } else if (kind.changesSession() || kind == CommandKind.WAIT) {
      // WAIT covers only the writes of its own connection.
      changedAfterOptIn |= optedIn;
      selected |= request != null && keyword(request.arguments(), 0).equals("select");
      changedAfterUse |= used;
    } else {
      used = optedIn;
    }
  }

  /** The name counts even if the server is too old to accept it. */
  private void onLibraryInfo(List<String> args) {
    if (keyword(args, 2).equals("lib-name")) {
      pooled = POOLED_LIBRARIES.stream().anyMatch(keyword(args, 3)::startsWith);
    }
  }

  /** Whether the library reads from a connection only while it waits for a reply. */
  boolean isPooled() {
    return pooled;
  }

  /** Whether the session depends on something that the handshake would not restore. */
  boolean hasLaterState() {
    return pooled ? changedAfterUse : changedAfterOptIn || selected;
  }
}
