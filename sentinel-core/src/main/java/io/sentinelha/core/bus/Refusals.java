package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs rejected bus connections. Each reason is logged once per address until that
 * address authenticates. Beyond 1,000 addresses they are only counted, which bounds the log.
 */
final class Refusals {

  private static final Logger log = LoggerFactory.getLogger(Refusals.class);

  private static final int MOST_ADDRESSES = 1000;

  private final AtomicLong count = new AtomicLong();
  private final Map<String, Set<Reason>> logged = new HashMap<>();

  enum Reason {
    PROTOCOL("it does not speak the bus' protocol"),
    TLS("TLS failed"),
    SECRET("its cluster secret is another one"),
    VERSION("it speaks another version of the bus' protocol: run the same release on all members"),
    CLUSTER("it belongs to another cluster"),
    NAME("it takes this node for another one"),
    SLOW("it did not prove in time that it knows the cluster secret"),
    CHANGED("a message was changed, lost or repeated on its way"),
    LENGTH("it has sent a message that is too long");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  void add(Channel channel, Reason reason, String detail) {
    count.incrementAndGet();
    String address = address(channel);
    if (logged.size() >= MOST_ADDRESSES && !logged.containsKey(address)) {
      return;
    }
    if (logged.computeIfAbsent(address, a -> new HashSet<>()).add(reason)) {
      log.atWarn()
          .addKeyValue("address", address)
          .addKeyValue("reason", reason.text)
          .addKeyValue("detail", detail)
          .log("a connection to the bus is refused");
      if (logged.size() == MOST_ADDRESSES) {
        log.warn("refused connections to the bus from more addresses are only counted");
      }
    }
  }

  /** Lets later rejections of this address be logged again. */
  void forget(Channel channel) {
    logged.remove(address(channel));
  }

  /** Thread-safe. */
  long count() {
    return count.get();
  }

  private static String address(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? address.getAddress().getHostAddress()
        : "unknown"; // Already disconnected.
  }
}
