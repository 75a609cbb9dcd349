package io.sentinelha.core.bus;

import io.sentinelha.quorum.roster.NodeName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The first frame of a connection, from the end that made it. Its form is the same for all versions
 * of the protocol, so that two that speak different ones can still tell each other so. A nonce is
 * in it too, which only the proofs need.
 *
 * @param version of what follows the greeting
 * @param from what the sender is called
 * @param to a hash of what it calls the other end: two long names would be too long for the frame
 * @param cluster the name of the sender's cluster
 */
record Greeting(int version, NodeName from, String to, String cluster) {

  static final int VERSION = 1;

  /** The bytes of a nonce. */
  static final int NONCE = 32;

  /** The most bytes of a cluster's name: what the longest name of a node leaves in the frame. */
  static final int LONGEST_CLUSTER = 255;

  private static final byte[] MAGIC = "sentinel-bus".getBytes(StandardCharsets.US_ASCII);

  /** As it is sent; with a nonce that was never used before. */
  byte[] with(byte[] nonce) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.write(MAGIC);
      out.writeShort(version);
      out.write(nonce);
      out.writeUTF(from.toString());
      out.writeUTF(to);
      out.writeUTF(cluster);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // It goes to memory.
    }
    return bytes.toByteArray();
  }

  /** Empty when this is none. */
  static Optional<Greeting> read(byte[] frame) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(frame))) {
      if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
        return Optional.empty();
      }
      int version = in.readUnsignedShort();
      in.skipNBytes(NONCE);
      NodeName from = NodeName.parse(in.readUTF());
      return Optional.of(new Greeting(version, from, in.readUTF(), in.readUTF()));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // Cut off, or with a name that nobody can have.
    }
  }

  static String hash(NodeName node) {
    try {
      byte[] name = node.toString().getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(name));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
