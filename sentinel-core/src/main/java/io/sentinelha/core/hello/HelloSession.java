package io.sentinelha.core.hello;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells original messages from copies, on one subscription to one server process, without a clock.
 *
 * <p>A session publishes its random nonce only once its subscription works. A message that repeats
 * the nonce was therefore published during the subscription, and so was every later message of that
 * sender's session. The server delivers all of those in order, before any client can send them
 * again. So a copy either has a sequence number that was already seen, or belongs to a session that
 * has never repeated the nonce.
 *
 * <p>The caller checks the MAC, and that a message was published on this server.
 */
final class HelloSession {

  /** Each reconnection of a peer adds a sender. Copies add none. */
  private static final int MAX_SENDERS = 64;

  /** Copies can ask too. A sender that gets no answer asks again. */
  private static final int MAX_ANSWERS = 16;

  private final String node;
  private final String nonce;

  /** The last sequence number of each session that has repeated the nonce, and of this one. */
  private final Map<String, Long> senders = new HashMap<>();

  private final Set<String> answers = new LinkedHashSet<>();
  private boolean asks = true;
  private long sequence;

  HelloSession(String node, String nonce) {
    this.node = node;
    this.nonce = nonce;
    senders.put(nonce, 0L);
  }

  String node() {
    return node;
  }

  /** Wraps the next hello, with the pending question and answers. */
  SignedHello next(String hello) {
    SignedHello message =
        new SignedHello(hello, node, nonce, ++sequence, asks, List.copyOf(answers));
    asks = false;
    answers.clear();
    return message;
  }

  /** Whether a message is an original. */
  boolean accept(SignedHello message) {
    Long last = senders.get(message.session());
    if (last != null && message.sequence() <= last) {
      return false;
    }
    if (message.asks() && !message.session().equals(nonce) && answers.size() < MAX_ANSWERS) {
      answers.add(message.session());
    }
    if (last == null && !message.answers().contains(nonce)) {
      asks = true;
      return false;
    }
    senders.put(message.session(), message.sequence());
    return true;
  }

  /** Whether a question or an answer waits for the next hello. */
  boolean hasPending() {
    return asks || !answers.isEmpty();
  }

  /** A full session must be replaced: if it forgot a sender, it would accept that one's copies. */
  boolean isFull() {
    return senders.size() > MAX_SENDERS;
  }
}
