package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.Sha256;
import io.sentinelha.quorum.roster.NodeName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first frame of a bus connection, sent by the connecting node with a nonce. Its layout is the
 * same in all protocol versions, so that a version mismatch can be reported.
 *
 * @param version of the protocol that follows
 * @param to a hash of the receiver's name; two long names would not fit in the frame
 * @param cluster the name of the sender's cluster
 */
record HandshakeRequest(int version, NodeName from, String to, String cluster) {

  static final int VERSION = 1;

  static final int NONCE = 32;

  /** The bytes that remain for the cluster name beside the longest node name. */
  static final int MAX_CLUSTER_NAME_BYTES = 255;

  private static final byte[] MAGIC = "sentinel-bus".getBytes(StandardCharsets.US_ASCII);

  /** Encodes the frame; the nonce must be new. */
  byte[] encode(byte[] nonce) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.write(MAGIC);
      out.writeShort(version);
      out.write(nonce);
      out.writeUTF(from.toString());
      out.writeUTF(to);
      out.writeUTF(cluster);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Not possible in memory.
    }
    return bytes.toByteArray();
  }

  /** Empty if the frame is malformed. */
  static Optional<HandshakeRequest> read(byte[] frame) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(frame))) {
      if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
        return Optional.empty();
      }
      int version = in.readUnsignedShort();
      in.skipNBytes(NONCE);
      NodeName from = NodeName.parse(in.readUTF());
      return Optional.of(new HandshakeRequest(version, from, in.readUTF(), in.readUTF()));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // Truncated, or an invalid node name.
    }
  }

  static String hash(NodeName node) {
    return Sha256.hex(node.toString().getBytes(StandardCharsets.UTF_8));
  }
}
