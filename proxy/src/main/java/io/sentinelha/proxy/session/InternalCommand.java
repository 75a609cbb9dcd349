package io.sentinelha.proxy.session;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** A request of the proxy's own on a client's server connection. The client sees no reply to it. */
public final class InternalCommand {
  private final byte[] request;
  private final boolean required;
  private final Consumer<ReplyRelay> listener;
  private int repliesLeft;

  private InternalCommand(
      byte[] request, int replies, boolean required, Consumer<ReplyRelay> listener) {
    this.request = request;
    this.repliesLeft = replies;
    this.required = required;
    this.listener = listener;
  }

  /** A command without which the session cannot continue. */
  static InternalCommand required(List<String> args, int replies) {
    return new InternalCommand(encode(args), replies, true, reply -> {});
  }

  /** Requests whose errors do not matter to the proxy. */
  static InternalCommand optional(byte[] requests, int replies) {
    return new InternalCommand(requests, replies, false, reply -> {});
  }

  static InternalCommand query(Consumer<ReplyRelay> listener, String... args) {
    return new InternalCommand(encode(List.of(args)), 1, false, listener);
  }

  /** Encodes arguments that have one character per byte. */
  public static byte[] encode(List<String> args) {
    StringBuilder text = new StringBuilder().append('*').append(args.size()).append("\r\n");
    for (String arg : args) {
      text.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
    }
    return text.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  byte[] request() {
    return request;
  }

  boolean isRequired() {
    return required;
  }

  /** Returns whether this was the last reply. */
  boolean onReply(ReplyRelay reply) {
    listener.accept(reply);
    return --repliesLeft == 0;
  }
}
