package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.server.AccessControl;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The server's access control list: it holds the users, authenticates clients and authorizes
 * commands. Rules are applied to a copy of a user, so an invalid rule changes nothing.
 */
public final class Acl implements AccessControl {

  /** Persists changes to users. */
  public interface UserStore {

    /**
     * Saves the current users.
     *
     * @param then called once, on any thread: with an empty value on success, otherwise with the
     *     error reply
     */
    void save(Consumer<Optional<String>> then);

    /** The maximum length in bytes of a name or rule that can be saved. */
    int maxTokenBytes();
  }

  private static final String DEFAULT = "default";
  private static final CommandError WRONG_PASSWORD =
      CommandError.of("WRONGPASS invalid username-password pair or user is disabled.");

  private final CommandServer server;
  private final AclSettings settings;
  private final UserRuleParser rules;
  private final Function<ServerClient, String> describe;
  private final AclLog log = new AclLog();
  private UserTable users = new UserTable();
  private ServerUser defaultUser;
  private @Nullable UserStore store;

  /** Whether all users are unrestricted, so that authorization can be skipped. */
  private boolean allUnrestricted;

  /**
   * Creates an ACL with only the default user, which is unrestricted and has no password.
   *
   * @param describe formats a client for ACL LOG, as CLIENT LIST does
   */
  public Acl(CommandServer server, AclSettings settings, Function<ServerClient, String> describe) {
    this.server = server;
    this.settings = settings;
    this.describe = describe;
    this.rules = new UserRuleParser(server.commands(), settings::allChannelsByDefault);
    this.defaultUser = freshDefault();
    users.put(DEFAULT, defaultUser);
    usersChanged();
  }

  private ServerUser freshDefault() {
    return rules.user(DEFAULT, List.of("+@all", "~*", "&*", "on", "nopass"));
  }

  /** Extends the default user's permissions to the commands registered since construction. */
  void commandsComplete() {
    if (defaultUser.root().allCommands) {
      rules.apply(defaultUser, "+@all");
    }
  }

  /** Stores a user. Rescans the others only if this may have been the last restricted one. */
  private void put(ServerUser user) {
    UserTable.Entry before = users.put(user.name(), user);
    if (before != null && !before.isUnrestricted() && user.isUnrestricted()) {
      usersChanged();
    } else {
      usersChanged(allUnrestricted && user.isUnrestricted());
    }
  }

  private void usersChanged() {
    usersChanged(users.areAllUnrestricted());
  }

  private void usersChanged(boolean unrestricted) {
    defaultUser = Objects.requireNonNullElse(users.get(DEFAULT), defaultUser);
    allUnrestricted = unrestricted;
    server.restricted(!allUnrestricted);
  }

  /** Sets where changes are saved. Without a store, they are lost when the process exits. */
  public void persistTo(UserStore newStore) {
    store = newStore;
  }

  /** See {@link #persistTo}; null if there is none. */
  public @Nullable UserStore store() {
    return store;
  }

  /** The {@code dir} setting, or the working directory if the server has no such setting. */
  Path directory() {
    Setting dir = server.settings().find("dir");
    return Path.of(dir == null ? "" : dir.get());
  }

  public AclLog log() {
    return log;
  }

  // --- Authentication ---

  @Override
  public boolean isOpen() {
    return defaultUser.noPassword && defaultUser.enabled;
  }

  @Override
  public boolean needsPassword() {
    return !defaultUser.noPassword;
  }

  @Override
  public @Nullable CommandError authenticate(CommandCall call, String name, byte[] password) {
    ServerClient client = call.client();
    ServerUser user = users.get(name);
    if (user == null || !user.enabled || !hasPassword(user, password)) {
      log(client, AclDenial.Kind.AUTH, call.args().text(0), name); // Log the command as typed.
      return WRONG_PASSWORD;
    }
    client.authenticate(true, name);
    return null;
  }

  @Override
  public void authenticateByCertificate(ServerClient client, List<String> names) {
    for (String name : names) {
      ServerUser user = users.get(name);
      if (user != null && user.enabled) {
        client.authenticate(true, name);
        return;
      }
    }
    if (!names.isEmpty()) {
      log(client, AclDenial.Kind.TLS_CERT, "", names.getLast());
    }
  }

  /** Whether the default user requires a password and accepts this one. */
  public boolean requiresPassword(String password) {
    return needsPassword() && hasPassword(defaultUser, ByteText.toBytes(password));
  }

  private static boolean hasPassword(ServerUser user, byte[] password) {
    if (user.noPassword) {
      return true;
    }
    byte[] given = UserRuleParser.hash(password).getBytes(ISO_8859_1);
    boolean found = false;
    for (String hash : user.hashes) {
      found |= MessageDigest.isEqual(given, hash.getBytes(ISO_8859_1));
    }
    return found;
  }

  // --- Authorization ---

  @Override
  public @Nullable CommandError check(
      ServerClient client, Command command, Args args, boolean inExec) {
    AclDenial denial = denial(client, command, args);
    if (denial == null) {
      return null;
    }
    log(client, denial.kind(), denial.what(), client.user());
    return CommandError.of("NOPERM " + (inExec ? denial.execMessage() : denial.message()));
  }

  @Override
  public @Nullable CommandError checkForScript(
      ServerClient client, Command command, Args args, boolean isAttempt) {
    AclDenial denial = denial(client, command, args);
    if (denial == null) {
      return null;
    }
    if (isAttempt) {
      log(client, denial.kind(), denial.what(), client.user(), "lua");
    }
    return CommandError.of("ERR " + denial.scriptMessage());
  }

  private @Nullable AclDenial denial(ServerClient client, Command command, Args args) {
    if (allUnrestricted || LinkRole.isReplaying(client)) {
      return null;
    }
    ServerUser user = users.get(client.user());
    return user == null
        ? new AclDenial(AclDenial.Kind.COMMAND, command.fullName(), 0)
        : user.check(command, args);
  }

  private void log(ServerClient client, AclDenial.Kind kind, String object, String user) {
    boolean multi = client.isInTransaction() || server.isInTransaction();
    log(client, kind, object, user, multi ? "multi" : "toplevel");
  }

  private void log(
      ServerClient client, AclDenial.Kind kind, String object, String user, String context) {
    log.add(
        new AclLog.Entry(kind, context, object, user, describe.apply(client), server.now(), 1),
        settings.logLength());
  }

  /**
   * Checks a request for ACL DRYRUN.
   *
   * @return null if it is allowed, otherwise the reason in Latin-1
   */
  public @Nullable String dryRun(String name, Command command, Args args) {
    ServerUser user = users.get(name);
    AclDenial denial = user == null ? null : user.check(command, args);
    return denial == null ? null : denial.detailedMessage();
  }

  /** Whether the client's user may run a command, with some keys and channels. */
  public boolean allows(ServerClient client, Command command) {
    ServerUser user = users.get(client.user());
    return user != null && user.allows(command);
  }

  // --- Users ---

  @Override
  public boolean exists(String name) {
    return users.has(name);
  }

  public List<String> names() {
    return users.names();
  }

  /** {@code user NAME RULES}, sorted by name; one character per byte. */
  public List<String> lines() {
    return users.all().map(this::line).toList();
  }

  /** Name and rules of each user, as {@code user} lines define them; see {@link ByteText}. */
  public List<List<String>> definitions() {
    return lines().stream()
        .map(line -> line.substring("user ".length()).split(" ", -1))
        .map(words -> Arrays.stream(words).map(ConfigTokens::toAnyText).toList())
        .toList();
  }

  private String line(ServerUser user) {
    return "user " + ConfigTokens.toBytes(user.name()) + " " + user.rules(rules.selectors());
  }

  /** Writes the reply to ACL GETUSER. */
  public void describe(String name, ReplyBuffer reply) {
    ServerUser user = users.get(name);
    if (user == null) {
      reply.nil();
    } else {
      user.describe(rules.selectors(), reply);
    }
  }

  /**
   * Applies rules to a user, creating the user if necessary.
   *
   * @param words the rules, one character per byte
   * @throws IllegalArgumentException if a rule is invalid; the user is then unchanged
   */
  public void set(String name, List<String> words) {
    if (hasSpaces(name)) {
      throw new IllegalArgumentException("Usernames can't contain spaces or null characters");
    }
    ServerUser before = users.get(name);
    ServerUser user = before == null ? rules.newUser(name) : before.copy();
    for (String rule : UserRuleParser.merge(words)) {
      try {
        rules.apply(user, rule);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "Error in ACL SETUSER modifier '" + rule + "': " + e.getMessage(), e);
      }
    }
    put(user);
    disconnectForbiddenSubscribers(user);
  }

  /** Applies {@code requirepass} to the default user. An empty string removes the password. */
  void password(String text) {
    ServerUser user = defaultUser.copy();
    rules.apply(user, "resetpass");
    rules.apply(user, text.isEmpty() ? "nopass" : ">" + ConfigTokens.toBytes(text));
    put(user);
  }

  /** Deletes users, disconnects their clients, and returns the number deleted. */
  public int delete(Collection<String> names) {
    int count = 0;
    for (String name : names) {
      if (users.remove(name)) {
        count++;
        disconnectUser(name);
      }
    }
    usersChanged();
    return count;
  }

  private void disconnectUser(String user) {
    for (ServerClient client : server.clients().all()) {
      if (client.user().equals(user)) {
        disconnect(client);
      }
    }
  }

  private static void disconnect(ServerClient client) {
    if (client.running() != null) {
      client.closeAfterReply();
    } else {
      client.transport().close();
    }
  }

  private void disconnectForbiddenSubscribers(ServerUser user) {
    for (ServerClient client : server.clients().all()) {
      if (client.subscriptions() > 0
          && client.user().equals(user.name())
          && (client.subscribedChannels().stream().anyMatch(c -> !user.allowsChannel(c, false))
              || client.subscribedPatterns().stream()
                  .anyMatch(c -> !user.allowsChannel(c, true)))) {
        disconnect(client);
      }
    }
  }

  // --- Loading ---

  /**
   * Replaces all users with those of an ACL file.
   *
   * @param lines {@code user NAME RULES}, one character per byte; blank ones and comments are
   *     skipped
   * @param origin the file name, for error messages
   * @throws IllegalArgumentException listing every error; the users are then unchanged
   */
  void load(List<String> lines, String origin) {
    users = AclFileParser.read(rules, lines, origin);
    if (!users.has(DEFAULT)) {
      users.put(DEFAULT, freshDefault());
    }
    usersChanged();
    server.clients().all().stream()
        .filter(client -> !client.user().equals(DEFAULT))
        .forEach(Acl::disconnect);
    disconnectForbiddenSubscribers(defaultUser);
  }

  /** Creates or replaces a user from a {@code user} directive. */
  void define(String name, List<String> words) {
    put(rules.user(name, words));
  }

  static boolean hasSpaces(String name) {
    return name.chars().anyMatch(c -> c == 0 || c == ' ' || (c >= '\t' && c <= '\r'));
  }
}
