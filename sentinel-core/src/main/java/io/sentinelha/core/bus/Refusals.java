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
 * Who was not let in, and why: counted each time, logged once per address and reason until that
 * address has been let in. Beyond many addresses they are only counted: a log must not grow because
 * somebody knocks.
 */
final class Refusals {

  private static final Logger log = LoggerFactory.getLogger(Refusals.class);

  private static final int MOST_ADDRESSES = 1000;

  private final AtomicLong count = new AtomicLong();
  private final Map<String, Set<Reason>> logged = new HashMap<>();

  /** Why a connection is not served. */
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

  /**
   * Notes one.
   *
   * @param detail what is known beyond the reason
   */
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

  /** What is refused from now on is new again. */
  void forget(Channel channel) {
    logged.remove(address(channel));
  }

  /** How many there were. Any thread may ask. */
  long count() {
    return count.get();
  }

  private static String address(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? address.getAddress().getHostAddress()
        : "unknown"; // It has gone already.
  }
}
