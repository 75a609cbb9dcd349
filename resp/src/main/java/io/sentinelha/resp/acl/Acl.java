package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.Access;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.LinkRole;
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
public final class Acl implements Access {

  /** Persists changes to users. */
  public interface Keeper {

    /**
     * Saves the current users.
     *
     * @param then called once, on any thread: with an empty value on success, otherwise with the
     *     error reply
     */
    void keep(Consumer<Optional<String>> then);

    /** The maximum length in bytes of a name or rule that can be saved. */
    int longestWord();
  }

  private static final String DEFAULT = "default";
  private static final CommandError WRONG =
      CommandError.of("WRONGPASS invalid username-password pair or user is disabled.");

  private final CommandServer server;
  private final AclSettings settings;
  private final UserRules rules;
  private final Function<Client, String> describe;
  private final AclLog log = new AclLog();
  private Users users = new Users();
  private AclUser defaultUser;
  private @Nullable Keeper keeper;

  /** Whether all users are unrestricted, so that authorization can be skipped. */
  private boolean everybodyMayAll;

  /**
   * Creates an ACL with only the default user, which is unrestricted and has no password.
   *
   * @param describe formats a client for ACL LOG, as CLIENT LIST does
   */
  public Acl(CommandServer server, AclSettings settings, Function<Client, String> describe) {
    this.server = server;
    this.settings = settings;
    this.describe = describe;
    this.rules = new UserRules(server.commands(), settings::allChannelsByDefault);
    this.defaultUser = freshDefault();
    users.put(DEFAULT, defaultUser);
    usersChanged();
  }

  private AclUser freshDefault() {
    AclUser user = rules.newUser(DEFAULT);
    for (String rule : List.of("+@all", "~*", "&*", "on", "nopass")) {
      rules.apply(user, rule);
    }
    return user;
  }

  /** Extends the default user's permissions to the commands registered since construction. */
  void commandsComplete() {
    if (defaultUser.root().allCommands) {
      rules.apply(defaultUser, "+@all");
    }
  }

  /** Stores a user. Rescans the others only if this may have been the last restricted one. */
  private void put(AclUser user) {
    Users.Entry before = users.put(user.name(), user);
    if (before != null && !before.mayEverything() && user.mayEverything()) {
      usersChanged();
    } else {
      usersChanged(everybodyMayAll && user.mayEverything());
    }
  }

  private void usersChanged() {
    usersChanged(users.mayAllEverything());
  }

  private void usersChanged(boolean haveNoLimits) {
    defaultUser = Objects.requireNonNullElse(users.get(DEFAULT), defaultUser);
    everybodyMayAll = haveNoLimits;
    server.restricted(!everybodyMayAll);
  }

  /** Sets where changes are saved. Without a store, they are lost when the process exits. */
  public void keptBy(Keeper who) {
    keeper = who;
  }

  /** See {@link #keptBy}; null if there is none. */
  public @Nullable Keeper keeper() {
    return keeper;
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
  public @Nullable CommandError authenticate(Call call, String name, byte[] password) {
    Client client = call.client();
    AclUser user = users.get(name);
    if (user == null || !user.enabled || !hasPassword(user, password)) {
      log(client, Denial.Kind.AUTH, call.args().text(0), name); // Log the command as typed.
      return WRONG;
    }
    client.authenticate(true, name);
    return null;
  }

  /** Whether the default user requires a password and accepts this one. */
  public boolean asksFor(String password) {
    return needsPassword() && hasPassword(defaultUser, ByteText.toBytes(password));
  }

  private static boolean hasPassword(AclUser user, byte[] password) {
    if (user.noPassword) {
      return true;
    }
    byte[] given = UserRules.hash(password).getBytes(ISO_8859_1);
    boolean found = false;
    for (String hash : user.hashes) {
      found |= MessageDigest.isEqual(given, hash.getBytes(ISO_8859_1));
    }
    return found;
  }

  // --- Authorization ---

  @Override
  public @Nullable CommandError check(Client client, Command command, Args args, boolean inExec) {
    Denial denial = denial(client, command, args);
    if (denial == null) {
      return null;
    }
    log(client, denial.kind(), denial.what(), client.user());
    return CommandError.of("NOPERM " + (inExec ? denial.sentenceInExec() : denial.sentence()));
  }

  @Override
  public @Nullable CommandError checkForScript(
      Client client, Command command, Args args, boolean isAttempt) {
    Denial denial = denial(client, command, args);
    if (denial == null) {
      return null;
    }
    if (isAttempt) {
      log(client, denial.kind(), denial.what(), client.user(), "lua");
    }
    return CommandError.of("ERR " + denial.sentenceInScript());
  }

  private @Nullable Denial denial(Client client, Command command, Args args) {
    if (everybodyMayAll || LinkRole.repeats(client)) {
      return null;
    }
    AclUser user = users.get(client.user());
    return user == null
        ? new Denial(Denial.Kind.COMMAND, command.fullName(), 0)
        : user.check(command, args);
  }

  private void log(Client client, Denial.Kind kind, String object, String user) {
    boolean multi = client.isInTransaction() || server.isInTransaction();
    log(client, kind, object, user, multi ? "multi" : "toplevel");
  }

  private void log(Client client, Denial.Kind kind, String object, String user, String context) {
    AclLog.Entry entry = new AclLog.Entry(kind, context, object, user, describe.apply(client));
    log.add(entry, server.now(), settings.logLength());
  }

  /**
   * Checks a request for ACL DRYRUN.
   *
   * @return null if it is allowed, otherwise the reason in Latin-1
   */
  public @Nullable String refusal(String name, Command command, Args args) {
    AclUser user = users.get(name);
    Denial denial = user == null ? null : user.check(command, args);
    return denial == null ? null : denial.exactSentence();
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
        .map(words -> Arrays.stream(words).map(Acl::text).toList())
        .toList();
  }

  private static String text(String latin) {
    return ByteText.of(latin.getBytes(ISO_8859_1));
  }

  private String line(AclUser user) {
    return "user " + RuleReader.latin(user.name()) + " " + user.rules(rules.selectors());
  }

  /** The reply data for ACL GETUSER, or null if there is no such user. */
  public @Nullable Description describe(String name) {
    AclUser user = users.get(name);
    return user == null ? null : Description.of(user, rules.selectors());
  }

  /**
   * Applies rules to a user, creating the user if necessary.
   *
   * @param words the rules, one character per byte
   * @throws IllegalArgumentException if a rule is invalid; the user is then unchanged
   */
  public void set(String name, List<String> words) {
    if (name.chars().anyMatch(c -> c == 0 || c == ' ' || (c >= '\t' && c <= '\r'))) {
      throw new IllegalArgumentException("Usernames can't contain spaces or null characters");
    }
    AclUser before = users.get(name);
    AclUser user = before == null ? rules.newUser(name) : before.copy();
    for (String rule : UserRules.merge(words)) {
      try {
        rules.apply(user, rule);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "Error in ACL SETUSER modifier '" + rule + "': " + e.getMessage(), e);
      }
    }
    put(user);
    endForbiddenSubscriptions(user);
  }

  /** Applies {@code requirepass} to the default user. An empty string removes the password. */
  void password(String text) {
    AclUser user = defaultUser.copy();
    rules.apply(user, "resetpass");
    rules.apply(user, text.isEmpty() ? "nopass" : ">" + RuleReader.latin(text));
    put(user);
  }

  /** Deletes users, disconnects their clients, and returns the number deleted. */
  public int delete(Collection<String> names) {
    int count = 0;
    for (String name : names) {
      if (users.remove(name)) {
        count++;
        endConnections(name);
      }
    }
    usersChanged();
    return count;
  }

  private void endConnections(String user) {
    for (Client client : server.clients().all()) {
      if (client.user().equals(user)) {
        end(client);
      }
    }
  }

  private static void end(Client client) {
    if (client.running() != null) {
      client.closeAfterReply();
    } else {
      client.transport().close();
    }
  }

  private void endForbiddenSubscriptions(AclUser user) {
    for (Client client : server.clients().all()) {
      if (client.subscriptions() > 0
          && client.user().equals(user.name())
          && (client.listensTo().stream().anyMatch(c -> !user.allowsChannel(c, false))
              || client.listensToPatterns().stream().anyMatch(c -> !user.allowsChannel(c, true)))) {
        end(client);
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
    users = UserFileReader.read(rules, lines, origin);
    if (!users.has(DEFAULT)) {
      users.put(DEFAULT, freshDefault());
    }
    usersChanged();
    server.clients().all().stream()
        .filter(client -> !client.user().equals(DEFAULT))
        .forEach(Acl::end);
    endForbiddenSubscriptions(defaultUser);
  }

  /** Creates or replaces a user from a {@code user} directive. */
  void define(String name, List<String> words) {
    put(rules.user(name, words));
  }
}
