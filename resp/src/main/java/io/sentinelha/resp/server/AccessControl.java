package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Authenticates clients and authorizes their commands. */
public interface AccessControl {

  /** Whether new clients are authenticated without AUTH. */
  boolean isOpen();

  /** Whether there is a user of this name. */
  boolean exists(String user);

  /** Whether the default user has a password. */
  boolean needsPassword();

  /**
   * Authenticates the client as a user.
   *
   * @return null on success, otherwise the error
   */
  @Nullable CommandError authenticate(CommandCall call, String user, byte[] password);

  /**
   * Authenticates the client as the first enabled user that its verified certificate names. Without
   * such a user, the client stays as it is.
   */
  void authenticateByCertificate(ServerClient client, List<String> users);

  /**
   * Checks whether the client's user may run a request.
   *
   * @param inExec whether EXEC is rechecking a queued command
   * @return null if it is allowed, otherwise the error
   */
  @Nullable CommandError check(ServerClient client, Command command, Args args, boolean inExec);

  /**
   * As {@link #check}, for a command called by a script.
   *
   * @param isAttempt false if the script only queries the permission, which is not logged
   */
  @Nullable CommandError checkForScript(
      ServerClient client, Command command, Args args, boolean isAttempt);
}
