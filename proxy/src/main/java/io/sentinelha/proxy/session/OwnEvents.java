package io.sentinelha.proxy.session;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The keyspace events that a master causes without a client: expiries and evictions. No hold delays
 * them. A replica never publishes them, because it gets those changes as deletions.
 */
final class OwnEvents {

  private static final String EVENT = "([hs]?expired|evicted)";

  /** An event's name, which the details of a subkey notification may follow. */
  private static final String NAMED = EVENT + "(\\|.*)?";

  private static final Pattern IN_PAYLOAD = Pattern.compile(NAMED, Pattern.DOTALL);
  private static final Pattern IN_CHANNEL =
      Pattern.compile("__(sub)?key(space)?event@\\d+__:" + NAMED, Pattern.DOTALL);
  private static final Pattern CHANNEL_OF_KEY = Pattern.compile("__(sub)?keyspace(item)?@");
  private static final Pattern OTHER_EVENT =
      Pattern.compile("__keyevent@[\\d*]+(__)?:(?!" + EVENT + "$)[a-z_-]+");

  private OwnEvents() {}

  /** Whether they may reach a channel or pattern that gets keyspace events. */
  static boolean mayReach(String subscription) {
    return !OTHER_EVENT.matcher(subscription).matches();
  }

  /**
   * Whether a message may be one.
   *
   * @param parts the strings of the message; only the first ones if it is still arriving
   */
  static boolean mayBe(List<String> parts) {
    int at = parts.get(0).equals("pmessage") ? 2 : 1;
    if (parts.size() <= at) {
      return true;
    }
    String channel = parts.get(at);
    return CHANNEL_OF_KEY.matcher(channel).lookingAt()
        ? parts.size() == at + 1 || IN_PAYLOAD.matcher(parts.get(at + 1)).matches()
        : IN_CHANNEL.matcher(channel).matches();
  }
}
