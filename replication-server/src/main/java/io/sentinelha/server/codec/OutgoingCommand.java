package io.sentinelha.server.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A command for the AOF or for another server. It refers to its arguments without copying them. */
public record OutgoingCommand(List<Slice> arguments) {

  /**
   * Assembles a command.
   *
   * @param parts each a byte array, a {@link Slice}, a list of parts, or a keyword, number or ID,
   *     which is sent as its {@code toString}
   */
  public static OutgoingCommand of(Object... parts) {
    List<Slice> arguments = new ArrayList<>(parts.length);
    for (Object part : parts) {
      add(arguments, part);
    }
    return new OutgoingCommand(arguments);
  }

  @SuppressWarnings(
      "IfChainToSwitch") // A pattern switch is linked on first use, while clients wait.
  private static void add(List<Slice> arguments, Object part) {
    if (part instanceof Slice slice) {
      arguments.add(slice);
    } else if (part instanceof byte[] bytes) {
      arguments.add(Slice.of(bytes));
    } else if (part instanceof List<?> parts) {
      parts.forEach(each -> add(arguments, each));
    } else {
      arguments.add(Slice.of(part.toString().getBytes(ISO_8859_1)));
    }
  }

  /** Appends the command as a RESP array. */
  public RequestEncoder encode(RequestEncoder into) {
    into.array(arguments.size());
    for (Slice argument : arguments) {
      into.bulk(argument.array(), argument.start(), argument.length());
    }
    return into;
  }

  /** The command as a RESP array. */
  public byte[] toBytes() {
    RequestEncoder encoded = encode(new RequestEncoder());
    return Arrays.copyOf(encoded.array(), encoded.length());
  }

  public Args toArgs() {
    return Args.of(arguments.stream().map(Slice::toArray).toArray(byte[][]::new));
  }
}
