package io.sentinelha.proxy.session;

import io.sentinelha.resp.RequestEncoder;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A request of the proxy's own on a client's server connection. The client sees no reply to it. */
public final class InternalCommand {
  private final byte[] request;
  private final Predicate<ReplyRelay> check;
  private int repliesLeft;

  private InternalCommand(byte[] request, int replies, Predicate<ReplyRelay> check) {
    this.request = request;
    this.repliesLeft = replies;
    this.check = check;
  }

  /** A command without which the session cannot continue. */
  static InternalCommand required(List<String> args, int replies) {
    return new InternalCommand(RequestEncoder.encode(args), replies, reply -> !reply.isError());
  }

  /** A command whose reply decides whether the session can continue. */
  static InternalCommand checked(Predicate<ReplyRelay> check, String... args) {
    return new InternalCommand(RequestEncoder.encode(List.of(args)), 1, check);
  }

  /** Requests whose errors do not matter to the proxy. */
  static InternalCommand optional(byte[] requests, int replies) {
    return new InternalCommand(requests, replies, reply -> true);
  }

  static InternalCommand query(Consumer<ReplyRelay> listener, String... args) {
    return checked(
        reply -> {
          listener.accept(reply);
          return true;
        },
        args);
  }

  byte[] request() {
    return request;
  }

  /** Takes one reply, and returns whether the session can continue. */
  boolean accept(ReplyRelay reply) {
    repliesLeft--;
    return check.test(reply);
  }

  boolean isAnswered() {
    return repliesLeft == 0;
  }
}
