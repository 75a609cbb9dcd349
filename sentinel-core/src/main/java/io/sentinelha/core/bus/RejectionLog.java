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
final class RejectionLog {

  private static final Logger log = LoggerFactory.getLogger(RejectionLog.class);

  private static final int MAX_ADDRESSES = 1000;

  private final AtomicLong count = new AtomicLong();
  private final Map<String, Set<Reason>> logged = new HashMap<>();

  enum Reason {
    PROTOCOL("it does not speak the cluster bus protocol"),
    TLS("TLS failed"),
    SECRET("it has a different cluster.secret"),
    VERSION("it uses another bus protocol version: run the same release on all members"),
    CLUSTER("it belongs to another cluster"),
    NAME("it expects a different node.name at this address"),
    SLOW("it did not authenticate in time"),
    CHANGED("a message was modified, lost or replayed in transit"),
    LENGTH("it has sent a message that is too long");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  void add(Channel channel, Reason reason, String detail) {
    count.incrementAndGet();
    String address = address(channel);
    if (logged.size() >= MAX_ADDRESSES && !logged.containsKey(address)) {
      return;
    }
    if (logged.computeIfAbsent(address, a -> new HashSet<>()).add(reason)) {
      log.atWarn()
          .addKeyValue("address", address)
          .addKeyValue("reason", reason.text)
          .addKeyValue("detail", detail)
          .log("rejected a cluster bus connection");
      if (logged.size() == MAX_ADDRESSES) {
        log.warn("too many rejected cluster bus connections; new addresses are no longer logged");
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
