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
 * All users, and whether what a client wants is allowed. Users are replaced, never changed, so a
 * rule that is refused leaves everything as it was.
 */
public final class Acl implements Access {

  /** Sees to it that changes of users outlive the process. */
  public interface Keeper {

    /**
     * Keeps all users as they are now.
     *
     * @param then told once, by any thread: nothing when they are safe, else the error for whoever
     *     made the change
     */
    void keep(Consumer<Optional<String>> then);

    /** The most bytes of a name or a rule that can be kept. */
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

  /** Whether there is nobody whose requests have to be looked at. */
  private boolean everybodyMayAll;

  /**
   * One user, called default, who may do everything and needs no password.
   *
   * @param describe a client for the log, as CLIENT LIST does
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

  /** All families have brought their commands: the default user may run those, too. */
  void commandsComplete() {
    if (defaultUser.root().allCommands) {
      rules.apply(defaultUser, "+@all");
    }
  }

  /** Looks at all the others only if this may have been the last one with limits. */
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

  /** From now on changes are kept; without a keeper they last as long as the process. */
  public void keptBy(Keeper who) {
    keeper = who;
  }

  /** See {@link #keptBy}; null if there is none. */
  public @Nullable Keeper keeper() {
    return keeper;
  }

  /** The setting {@code dir}, where the server has one. */
  Path directory() {
    Setting dir = server.settings().find("dir");
    return Path.of(dir == null ? "" : dir.get());
  }

  public AclLog log() {
    return log;
  }

  // --- Coming in ---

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
      log(client, Denial.Kind.AUTH, call.args().text(0), name); // As it was typed.
      return WRONG;
    }
    client.authenticate(true, name);
    return null;
  }

  /** Whether the default user has this password, and needs one. */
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

  // --- What a request may do ---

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
   * Whether a user may run a request.
   *
   * @return null if so, else the reason, one character per byte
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
    return "user " + latin(user.name()) + " " + user.rules(rules.selectors());
  }

  /** What ACL GETUSER tells; null if there is no such user. */
  public @Nullable Description describe(String name) {
    AclUser user = users.get(name);
    return user == null ? null : Description.of(user, rules.selectors());
  }

  /**
   * Applies rules to a user, who is made if there is none of that name.
   *
   * @param words one character per byte
   * @throws IllegalArgumentException if one cannot be read; nothing has changed then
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

  /** The password of the default user, as requirepass has it; empty for none. */
  void password(String text) {
    AclUser user = defaultUser.copy();
    rules.apply(user, "resetpass");
    rules.apply(user, text.isEmpty() ? "nopass" : ">" + latin(text));
    put(user);
  }

  /** Takes away users and their connections; returns how many there were. */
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

  // --- All at once ---

  /**
   * Replaces all users by those of some lines.
   *
   * @param lines {@code user NAME RULES}, one character per byte; blank ones and comments are
   *     skipped
   * @param origin of the lines, for messages
   * @throws IllegalArgumentException telling all that is wrong; nothing has changed then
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

  /** Defines a user anew, from a directive of the configuration. */
  void define(String name, List<String> words) {
    put(rules.user(name, words));
  }

  static String latin(String text) {
    return RuleReader.latin(text);
  }
}
