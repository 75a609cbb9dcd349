package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import io.sentinelha.resp.OnExecFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the settings of a library's handshake, which it repeats on a new connection, from those of
 * the application, which it may not.
 *
 * <p>Lettuce and node-redis end their handshake with CLIENT MAINT_NOTIFICATIONS. redis-py sends it
 * earlier, so its handshake lasts until the first ordinary command.
 *
 * <p>node-redis repeats the application's SELECT in its handshake after a disconnect, but not after
 * MOVING. Only a pooled library's SELECT is therefore taken for a part of its options.
 */
final class ClientHandshake {
  private static final String POOLED_LIBRARY = "redis-py";

  /**
   * The libraries that are known to follow MOVING safely. go-redis 9.22 is not among them: in a
   * handoff it can give a call the reply to another.
   */
  private static final List<String> MOVABLE_LIBRARIES =
      List.of("lettuce", "node-redis", POOLED_LIBRARY);

  private static final int MAX_NAME_LENGTH = 64;

  private String library = "";
  private String multiSpelling = OnExecFailure.PHPREDIS_MULTI;
  private boolean pooled;
  private boolean movable;
  private boolean optedIn;
  private boolean used;
  private boolean selected;
  private boolean changedAfterOptIn;
  private boolean changedAfterUse;

  void onAnswered(CommandKind kind, @Nullable ExclusiveRequest request) {
    if (kind == CommandKind.MULTI && request != null) { // The first one is exclusive.
      multiSpelling = request.arguments().get(0);
    }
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
      String name = keyword(args, 3);
      library = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
      pooled = name.startsWith(POOLED_LIBRARY);
      movable = MOVABLE_LIBRARIES.stream().anyMatch(name::startsWith);
    }
  }

  /** The library's name, or empty. As on a server, it outlasts RESET. */
  String library() {
    return library;
  }

  String multiSpelling() {
    return multiSpelling;
  }

  /** Whether the client has named a library that may get MOVING. */
  boolean followsMovingSafely() {
    return movable;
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
