package io.sentinelha.core.cluster;

import io.sentinelha.quorum.roster.NodeName;
import java.math.BigInteger;
import java.util.OptionalInt;

/**
 * How the cluster bus port of a member is determined.
 *
 * @param mode applies unless the node name includes a port
 * @param base for {@link Mode#COMPUTED}: the port of a name that does not end in digits
 * @param mapper for {@link Mode#MAPPER}: the port of each host's port mapper
 * @param lowest for {@link Mode#MAPPER}: the first port that this node may listen on
 * @param highest for {@link Mode#MAPPER}: the last such port
 */
public record BusPorts(Mode mode, int base, int mapper, int lowest, int highest) {

  private static final BigInteger LAST_PORT = BigInteger.valueOf(65_535);

  public static final BusPorts DEFAULT = new BusPorts(Mode.COMPUTED, 4370, 4369, 6369, 6369);

  /** The ways to find the port for a node name. */
  public enum Mode {
    /** The base plus the number at the end of the name: {@code sup2} listens on 4372. */
    COMPUTED,
    /** The port is looked up in the host's epmd-compatible port mapper. */
    MAPPER
  }

  /** The port in the name, or else the computed one; empty if that is above 65535. */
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
