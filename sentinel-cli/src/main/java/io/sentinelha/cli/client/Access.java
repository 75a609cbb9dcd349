package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.RespValue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Opens every connection of the command line, and so holds the one rule for logins:
 *
 * <ul>
 *   <li>A supervisor gets the login for supervisors, and must accept it.
 *   <li>A data node gets the login for data nodes or, without one, the login for supervisors. That
 *       may be meant for the supervisors alone, so a node that needs no login may refuse it.
 * </ul>
 *
 * @param tls data nodes use TLS if the supervisors do
 * @param serverLogin {@link Credentials#NONE} unless the operator gave one for data nodes
 */
public record Access(
    Connection.Encryption tls, Credentials supervisorLogin, Credentials serverLogin) {

  static final String SUPERVISOR_ADVICE =
      "set REDISCLI_AUTH to the supervisors' password and, if needed, add --user;"
          + " if you use a profile, correct the login there";
  public static final String DATA_NODE_ADVICE =
      "set server-user and server-password in the profile, or MASTER_USER and MASTER_PASSWORD";

  /** The same login everywhere. */
  public static Access of(Connection.Encryption tls, Credentials login) {
    return new Access(tls, login, Credentials.NONE);
  }

  public Credentials dataNodeLogin() {
    boolean isGiven = serverLogin.password().isPresent() || serverLogin.user().isPresent();
    return isGiven ? serverLogin : supervisorLogin;
  }

  /** Connects with the login for supervisors, and throws if it is refused. */
  public Connection open(Endpoint address, Duration timeout) throws IOException {
    Connection connection = new Connection(address, tls, timeout);
    try {
      logIn(connection, supervisorLogin);
      return connection;
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  /** Connects to a data node, and logs in. */
  Connection connectToDataNode(
      Endpoint address, Duration timeout, Supplier<Map<String, String>> renamed)
      throws IOException {
    Connection node = new Connection(address, tls, timeout);
    node.lookUpNamesIn(renamed);
    try {
      logInIfNeeded(node);
      return node;
    } catch (IOException e) {
      node.close();
      throw e;
    }
  }

  /** The same, and reads INFO. */
  NodeConnection openDataNode(Endpoint address, Supplier<Map<String, String>> renamed)
      throws IOException {
    NodeConnection node = new NodeConnection(address, tls);
    node.lookUpNamesIn(renamed);
    try {
      logInIfNeeded(node);
      node.refresh();
      return node;
    } catch (IOException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  private void logInIfNeeded(Connection node) throws IOException {
    try {
      logIn(node, dataNodeLogin());
    } catch (ErrorReplyException refused) {
      if (refused.code().equals("DENIED")) {
        throw refused; // A node in protected mode has closed the connection.
      }
      // A node that answers BUSY or LOADING needs no login either.
      if (node.exchange(List.of("PING")) instanceof RespValue.ErrorReply error
          && new ErrorReplyException(error).isAccessDenied()) {
        throw refused;
      }
    }
  }

  private static void logIn(Connection connection, Credentials login) throws IOException {
    if (login.password().isPresent()) {
      connection.call("AUTH", login.user().orElse("default"), login.password().get());
    }
  }
}
