package io.sentinelha.resp.command;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.command.TrackingOptions.Caching;
import io.sentinelha.resp.command.TrackingOptions.Choice;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements CLIENT TRACKING, TRACKINGINFO, CACHING and GETREDIR. It validates and stores the
 * options; the data server sends the invalidations.
 */
public final class ClientTracking {

  private static final String DIFFERENT_MODE =
      " before disabling tracking for this client, and then re-enabling it with a different mode.";
  private static final String NO_OVERLAP = " Prefixes for a single client must not overlap.";

  private final CommandCall call;
  private final Args request;
  private final List<String> prefixes = new ArrayList<>();
  private long redirect;
  private boolean broadcast;
  private boolean optIn;
  private boolean optOut;
  private boolean noLoop;

  private ClientTracking(CommandCall call) {
    this.call = call;
    this.request = call.args();
  }

  /** Registers the subcommands. The listener is called after each CLIENT TRACKING. */
  public static void register(CommandRegistry registry, Consumer<ServerClient> listener) {
    registry
        .on(
            "client|tracking",
            call -> {
              new ClientTracking(call).track();
              listener.accept(call.client());
            })
        .on("client|trackinginfo", ClientTracking::info)
        .on("client|caching", ClientTracking::caching)
        .on("client|getredir", ClientTracking::redirection);
  }

  /** Resets CLIENT CACHING after the next command that is not a CLIENT subcommand. */
  public static void ended(ServerClient client, @Nullable Command command) {
    TrackingOptions tracking = client.attachment(TrackingOptions.class);
    if (tracking != null
        && tracking.caching() != Caching.UNSET
        && !client.isPaused() // The command will run again.
        && (command == null || !command.fullName().startsWith("client|"))) {
      client.attach(TrackingOptions.class, tracking.withCaching(Caching.UNSET));
    }
  }

  private static void caching(CommandCall call) {
    TrackingOptions tracking = TrackingOptions.of(call.client());
    if (!tracking.on()) {
      throw CommandError.of(
          "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
              + " OPTOUT mode enabled");
    }
    Caching caching = ClientCommands.choice(call.args(), 2, "YES", "NO") ? Caching.YES : Caching.NO;
    Choice needed = caching == Caching.YES ? Choice.OPTIN : Choice.OPTOUT;
    if (tracking.choice() != needed) {
      throw CommandError.of(
          "ERR CLIENT CACHING %s is only valid when tracking is enabled in %s mode."
              .formatted(caching, needed));
    }
    call.client().attach(TrackingOptions.class, tracking.withCaching(caching));
    call.reply().ok();
  }

  private static void redirection(CommandCall call) {
    TrackingOptions tracking = TrackingOptions.of(call.client());
    call.reply().integer(tracking.on() ? tracking.redirect() : -1);
  }

  private static void info(CommandCall call) {
    TrackingOptions tracking = TrackingOptions.of(call.client());
    ReplyBuffer reply = call.reply();
    List<String> flags = flags(call.server(), tracking);
    reply.map(3);
    reply.bulk("flags").set(flags.size());
    flags.forEach(reply::bulk);
    reply.bulk("redirect").integer(tracking.on() ? tracking.redirect() : -1);
    reply.bulk("prefixes").array(tracking.prefixes().size());
    tracking.prefixes().forEach(prefix -> reply.bulk(ByteText.toBytes(prefix)));
  }

  private static List<String> flags(CommandServer server, TrackingOptions tracking) {
    if (!tracking.on()) {
      return List.of("off");
    }
    List<String> flags = new ArrayList<>(List.of("on"));
    if (tracking.broadcast()) {
      flags.add("bcast");
    }
    if (tracking.choice() != Choice.ALL) {
      flags.add(tracking.choice() == Choice.OPTIN ? "optin" : "optout");
    }
    if (tracking.caching() != Caching.UNSET) {
      flags.add(tracking.caching() == Caching.YES ? "caching-yes" : "caching-no");
    }
    if (tracking.noLoop()) {
      flags.add("noloop");
    }
    boolean broken = tracking.redirect() != 0 && server.clients().find(tracking.redirect()) == null;
    if (broken) {
      flags.add("broken_redirect");
    }
    return List.copyOf(flags);
  }

  private void track() {
    readOptions();
    ServerClient client = call.client();
    if (ClientCommands.choice(request, 2, "ON", "OFF")) {
      checkConflicts();
      Choice choice = optIn ? Choice.OPTIN : optOut ? Choice.OPTOUT : Choice.ALL;
      client.attach(
          TrackingOptions.class,
          new TrackingOptions(
              true, choice, broadcast, noLoop, redirect, allPrefixes(), Caching.UNSET));
    } else {
      client.detach(TrackingOptions.class);
    }
    call.reply().ok();
  }

  private void readOptions() {
    for (int i = 3; i < request.count(); i++) {
      boolean more = i + 1 < request.count();
      if (request.is(i, "REDIRECT") && more) {
        readRedirect(++i);
      } else if (request.is(i, "PREFIX") && more) {
        prefixes.add(ByteText.of(request.bytes(++i)));
      } else if (request.is(i, "BCAST")) {
        broadcast = true;
      } else if (request.is(i, "OPTIN")) {
        optIn = true;
      } else if (request.is(i, "OPTOUT")) {
        optOut = true;
      } else if (request.is(i, "NOLOOP")) {
        noLoop = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
  }

  private void readRedirect(int argument) {
    if (redirect != 0) {
      throw CommandError.of("ERR A client can only redirect to a single other client");
    }
    redirect = request.number(argument);
    if (call.server().clients().find(redirect) == null) {
      throw CommandError.of("ERR The client ID you want redirect to does not exist");
    }
  }

  /** Rejects options that conflict with each other or with the client's current mode. */
  private void checkConflicts() {
    TrackingOptions before = TrackingOptions.of(call.client());
    if (!broadcast && !prefixes.isEmpty()) {
      throw CommandError.of("ERR PREFIX option requires BCAST mode to be enabled");
    }
    if (before.on() && before.broadcast() != broadcast) {
      throw CommandError.of("ERR You can't switch BCAST mode on/off" + DIFFERENT_MODE);
    }
    if (broadcast && (optIn || optOut)) {
      throw CommandError.of("ERR OPTIN and OPTOUT are not compatible with BCAST");
    }
    if (optIn && optOut) {
      throw CommandError.of("ERR You can't specify both OPTIN mode and OPTOUT mode");
    }
    if ((optIn && before.choice() == Choice.OPTOUT)
        || (optOut && before.choice() == Choice.OPTIN)) {
      throw CommandError.of("ERR You can't switch OPTIN/OPTOUT mode" + DIFFERENT_MODE);
    }
    checkOverlap(before.prefixes());
  }

  private void checkOverlap(List<String> existing) {
    for (int i = 0; i < prefixes.size(); i++) {
      String prefix = prefixes.get(i);
      checkOverlap(prefix, existing, "an existing");
      checkOverlap(prefix, prefixes.subList(i + 1, prefixes.size()), "another provided");
    }
  }

  private static void checkOverlap(String prefix, List<String> others, String which) {
    for (String other : others) {
      if (prefix.startsWith(other) || other.startsWith(prefix)) {
        throw CommandError.of(
            "ERR Prefix '%s' overlaps with %s prefix '%s'.".formatted(prefix, which, other)
                + NO_OVERLAP);
      }
    }
  }

  /**
   * The existing and new prefixes, sorted. Giving no prefix means the empty one, which matches all
   * keys.
   */
  private List<String> allPrefixes() {
    if (!broadcast) {
      return List.of();
    }
    Set<String> all = new TreeSet<>(TrackingOptions.of(call.client()).prefixes());
    all.addAll(prefixes.isEmpty() ? List.of("") : prefixes);
    return List.copyOf(all);
  }
}
