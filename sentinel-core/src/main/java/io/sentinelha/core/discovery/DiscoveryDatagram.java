package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.Hmac;
import io.sentinelha.quorum.roster.NodeName;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * A multicast discovery query or reply.
 *
 * <pre>
 * "SHD1"  kind  nonce     length  cluster  length  node   HMAC-SHA256 of all before
 * 4       1     16 bytes  2                2              32 bytes
 * </pre>
 *
 * @param nonce random for each query and echoed in its replies, so old replies cannot be replayed
 * @param node the sender
 */
record DiscoveryDatagram(Kind kind, Nonce nonce, NodeName node) {

  enum Kind {
    QUERY((byte) 1),
    REPLY((byte) 2);

    private final byte code;

    Kind(byte code) {
      this.code = code;
    }

    private static Kind of(byte code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new IllegalArgumentException("its type is unknown to this version");
    }
  }

  record Nonce(long high, long low) {}

  /** Enough for the longest names; a datagram need not fit in one packet. */
  static final int MAX_BYTES = 2_048;

  private static final int MAGIC = 0x53484431; // The last character is the format version.
  private static final int LONGEST_CLUSTER = 1_024;

  /** Encodes and decodes the datagrams of one cluster, authenticated with its secret. */
  static final class Codec {

    private final byte[] cluster;
    private final byte[] key;

    /** The key has a prefix, so that these MACs are not valid on the cluster bus. */
    Codec(String cluster, byte[] secret) {
      this.cluster = cluster.getBytes(StandardCharsets.UTF_8);
      if (this.cluster.length > LONGEST_CLUSTER) {
        throw new IllegalArgumentException(
            "the cluster's name is longer than " + LONGEST_CLUSTER + " bytes");
      }
      byte[] purpose = "multicast discovery:".getBytes(StandardCharsets.UTF_8);
      this.key =
          ByteBuffer.allocate(purpose.length + secret.length).put(purpose).put(secret).array();
    }

    byte[] write(DiscoveryDatagram datagram) {
      byte[] node = datagram.node.toString().getBytes(StandardCharsets.UTF_8);
      ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
      out.putInt(MAGIC).put(datagram.kind.code);
      out.putLong(datagram.nonce.high).putLong(datagram.nonce.low);
      out.putShort((short) cluster.length).put(cluster);
      out.putShort((short) node.length).put(node);
      byte[] content = Arrays.copyOf(out.array(), out.position());
      out.put(mac(content));
      return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * @throws IllegalArgumentException if the datagram is malformed or not from this cluster
     */
    DiscoveryDatagram read(byte[] bytes) {
      try {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getInt() != MAGIC) {
          throw new IllegalArgumentException("it is not a discovery datagram");
        }
        byte kind = in.get();
        Nonce nonce = new Nonce(in.getLong(), in.getLong());
        if (!Arrays.equals(part(in), cluster)) {
          throw new IllegalArgumentException("it belongs to a cluster with another name");
        }
        byte[] node = part(in);
        byte[] content = Arrays.copyOf(bytes, in.position());
        byte[] mac = Arrays.copyOfRange(bytes, in.position(), bytes.length);
        if (!MessageDigest.isEqual(mac, mac(content))) {
          throw new IllegalArgumentException("its sender has another secret");
        }
        return new DiscoveryDatagram(
            Kind.of(kind), nonce, NodeName.parse(new String(node, StandardCharsets.UTF_8)));
      } catch (BufferUnderflowException e) {
        throw new IllegalArgumentException("it is truncated or not a discovery datagram", e);
      }
    }

    private static byte[] part(ByteBuffer in) {
      int length = Short.toUnsignedInt(in.getShort());
      if (length > in.remaining()) {
        throw new BufferUnderflowException();
      }
      byte[] part = new byte[length];
      in.get(part);
      return part;
    }

    private byte[] mac(byte[] content) {
      return Hmac.withKey(key).doFinal(content);
    }
  }
}
