package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.math.BigInteger;
import java.util.OptionalInt;

/**
 * How the port is found at which a member listens for the others.
 *
 * @param mode how, unless a name says its port
 * @param base of {@link Mode#COMPUTED}: the port of a name without digits at its end
 * @param mapper of {@link Mode#MAPPER}: where each host's port mapper listens
 * @param lowest of {@link Mode#MAPPER}: the first port that this node may listen on
 * @param highest of {@link Mode#MAPPER}: the last one
 */
public record BusPorts(Mode mode, int base, int mapper, int lowest, int highest) {

  private static final BigInteger LAST_PORT = BigInteger.valueOf(65_535);

  public static final BusPorts DEFAULT = new BusPorts(Mode.COMPUTED, 4370, 4369, 6369, 6369);

  /** How a port follows from a name. */
  public enum Mode {
    /** The base and the number at the end of the name: {@code sup2} listens at 4372. */
    COMPUTED,
    /** The host's port mapper knows it: epmd's protocol. */
    MAPPER
  }

  /**
   * The port in a name, or else the one that {@link Mode#COMPUTED} gives it.
   *
   * @return empty when the number at the end of the name leads beyond the last port
   */
  public OptionalInt computed(NodeName node) {
    if (node.port() != 0) {
      return OptionalInt.of(node.port());
    }
    String name = node.name();
    int digits = name.length();
    while (digits > 0 && Character.isDigit(name.charAt(digits - 1))) {
      digits--;
    }
    BigInteger port = new BigInteger("0" + name.substring(digits)).add(BigInteger.valueOf(base));
    return port.compareTo(LAST_PORT) <= 0 ? OptionalInt.of(port.intValue()) : OptionalInt.empty();
  }
}
