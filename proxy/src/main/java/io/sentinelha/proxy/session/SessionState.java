package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import io.sentinelha.resp.RequestEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a server remembers about a connection: login, protocol, settings and subscriptions. It is
 * updated only by commands that succeeded, and can be replayed on another server.
 */
final class SessionState {
  static final String DEFAULT_USER = "default";

  private static final String TRACKING = "tracking";
  private static final String FIELDSET = "himport";
  private static final String NAME = "setname";
  private static final String INFO = "setinfo";
  private static final String SELECT = "select";
  private static final String INVALIDATIONS = "__redis__:invalidate";

  /** The estimated heap cost of one remembered string, apart from its characters. */
  private static final int ENTRY_BYTES = 80;

  /** The arguments of AUTH, which must never be logged. */
  private List<String> credentials = List.of();

  private boolean resp3;
  private final Map<String, List<String>> settings = new LinkedHashMap<>();

  /** The channels or patterns, by the command that subscribes to them. No set is empty. */
  private final Map<String, Set<String>> subscriptions = new LinkedHashMap<>();

  private long subscriptionBytes;
  private long changes;
  private int keyObservers;
  private int ownEventObservers;
  private boolean tracking;
  private boolean redirected;

  /** CLIENT CACHING, which applies to the next command or transaction only. */
  private @Nullable List<String> caching;

  private @Nullable SharedLogin shared;
  private long sharedAt = -1;

  /** Null if a write could have another effect on a connection without this state. */
  @Nullable SharedLogin sharedLogin() {
    if (sharedAt != changes) {
      sharedAt = changes;
      boolean isPlain =
          !isSubscribed()
              && settings.keySet().stream()
                  .allMatch(key -> key.equals(SELECT) || key.equals(NAME) || key.startsWith(INFO));
      shared =
          isPlain
              ? new SharedLogin(credentials, resp3, settings.getOrDefault(SELECT, List.of()))
              : null;
    }
    return shared;
  }

  String user() {
    return credentials.size() > 2 ? credentials.get(1) : DEFAULT_USER;
  }

  boolean isResp3() {
    return resp3;
  }

  boolean isSubscribed() {
    return !subscriptions.isEmpty();
  }

  /** Differs after any change to what {@link #replay} would send. */
  long version() {
    return changes;
  }

  /** Whether an ordinary write could send it a message, as a keyspace notification. */
  boolean observesKeys() {
    return keyObservers > 0;
  }

  /** Whether a master could send it {@link OwnEvents} while all clients are held. */
  boolean observesOwnEvents() {
    return ownEventObservers > 0;
  }

  private static boolean mayMatchKeyspace(String family, String name) {
    boolean isPattern = family.equals("psubscribe");
    return mayBeginWith(name, "__key", isPattern) || mayBeginWith(name, "__subkey", isPattern);
  }

  private static boolean mayBeginWith(String name, String prefix, boolean isPattern) {
    for (int i = 0; i < Math.min(name.length(), prefix.length()); i++) {
      if (name.charAt(i) != prefix.charAt(i)) {
        return isPattern && "*?[\\".indexOf(name.charAt(i)) >= 0;
      }
    }
    return name.length() >= prefix.length();
  }

  boolean isTracking() {
    return tracking;
  }

  /** Redirected invalidations name a client id, which means nothing on another server. */
  boolean isMovable() {
    return !redirected
        && !subscriptions.getOrDefault("subscribe", Set.of()).contains(INVALIDATIONS);
  }

  long retainedBytes() {
    return subscriptionBytes + settings.values().stream().mapToLong(SessionState::size).sum();
  }

  static long size(List<String> strings) {
    return strings.stream().mapToLong(text -> text.length() + ENTRY_BYTES).sum();
  }

  /** A command or a transaction has ended. */
  void commandEnded() {
    caching = null;
  }

  /** Records a command that succeeded. */
  void apply(CommandKind kind, List<String> args) {
    changes++;
    switch (kind) {
      case LOGIN -> login(args);
      case SETTING -> set(args);
      case SUBSCRIPTION -> subscribe(args);
      case RESET -> reset();
      default -> {}
    }
  }

  private void login(List<String> args) {
    if (keyword(args, 0).equals("auth")) {
      credentials = args;
      return;
    }
    if (args.size() > 1) {
      resp3 = args.get(1).equals("3");
    }
    for (int i = 2; i + 1 < args.size(); i += 2) {
      if (keyword(args, i).equals("auth") && i + 2 < args.size()) {
        credentials = List.of("AUTH", args.get(i + 1), args.get(i + 2));
        i++;
      } else if (keyword(args, i).equals(NAME)) {
        settings.put(NAME, List.of("CLIENT", "SETNAME", args.get(i + 1)));
      }
    }
  }

  private void set(List<String> args) {
    String name = keyword(args, keyword(args, 0).equals("client") ? 1 : 0);
    switch (name) {
      case TRACKING -> track(args);
      case FIELDSET -> changeFieldsets(args);
      case "caching" -> caching = args;
      case "readwrite" -> settings.remove("readonly");
      case INFO, "capa" -> settings.put(name + " " + keyword(args, 2), args);
      default -> settings.put(name, args);
    }
  }

  /** The fieldsets of HIMPORT, since Redis 8.10, belong to their connection. */
  private void changeFieldsets(List<String> args) {
    String key = FIELDSET + " " + (args.size() > 2 ? args.get(2) : "");
    switch (keyword(args, 1)) {
      case "prepare" -> settings.put(key, args);
      case "discard" -> settings.remove(key);
      default -> settings.keySet().removeIf(any -> any.startsWith(FIELDSET));
    }
  }

  private void track(List<String> args) {
    tracking = keyword(args, 2).equals("on");
    redirected = tracking && args.stream().anyMatch("redirect"::equalsIgnoreCase);
    if (tracking) { // Each call can add prefixes.
      settings.remove(TRACKING + args);
      settings.put(TRACKING + args, args);
    } else {
      settings.keySet().removeIf(key -> key.startsWith(TRACKING));
    }
  }

  private void subscribe(List<String> args) {
    String family = family(args);
    boolean adds = family.equals(keyword(args, 0));
    Set<String> names = subscriptions.computeIfAbsent(family, key -> new LinkedHashSet<>());
    for (String name : args.size() > 1 ? args.subList(1, args.size()) : List.copyOf(names)) {
      if (adds ? names.add(name) : names.remove(name)) {
        subscriptionBytes += (adds ? 1L : -1L) * (name.length() + ENTRY_BYTES);
        if (mayMatchKeyspace(family, name)) {
          int change = adds ? 1 : -1;
          keyObservers += change;
          ownEventObservers += OwnEvents.mayReach(name) ? change : 0;
        }
      }
    }
    if (names.isEmpty()) {
      subscriptions.remove(family);
    }
  }

  private static String family(List<String> args) {
    return keyword(args, 0).replace("unsub", "sub");
  }

  /** How many confirmations a server sends if it accepts this SUBSCRIBE or a relative of it. */
  int confirmations(List<String> args) {
    return args.size() > 1
        ? args.size() - 1
        : Math.max(1, subscriptions.getOrDefault(family(args), Set.of()).size());
  }

  private void reset() {
    credentials = List.of();
    resp3 = false;
    settings.keySet().removeIf(key -> !key.startsWith(INFO)); // RESET keeps these.
    subscriptions.clear();
    subscriptionBytes = 0;
    keyObservers = 0;
    ownEventObservers = 0;
    tracking = false;
    redirected = false;
  }

  /** Adds the commands that give a new connection this state. */
  void replay(Collection<InternalCommand> into) {
    if (!credentials.isEmpty()) {
      into.add(InternalCommand.required(credentials, 1));
    }
    if (resp3) {
      into.add(InternalCommand.required(List.of("HELLO", "3"), 1));
    }
    settings.forEach((key, args) ->
        into.add(
            key.equals(SELECT) || key.startsWith(TRACKING) || key.startsWith(FIELDSET)
                ? InternalCommand.required(args, 1)
                : InternalCommand.optional(RequestEncoder.encode(args), 1)));
    subscriptions.forEach((command, names) -> {
      List<String> args = new ArrayList<>(List.of(command));
      args.addAll(names);
      into.add(InternalCommand.required(args, names.size()));
    });
    if (caching != null) {
      into.add(InternalCommand.required(caching, 1));
    }
  }
}
