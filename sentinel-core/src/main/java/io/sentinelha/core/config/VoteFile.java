package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.state.StateDelta;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import io.sentinelha.resp.file.FileOps;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Holds the votes and addresses that the configuration file does not have yet. Its two slots are
 * written in turn, each with the whole {@link StateDelta}, so a torn write leaves the previous one.
 * The file is preallocated: a write changes no metadata, and needs no free space. Not thread-safe.
 */
final class VoteFile {

  static final String SUFFIX = ".votes";

  private static final int FORMAT = 1;

  /** Holds the failovers of about 900 masters; more rewrite the configuration. */
  private static final int SLOT_BYTES = 64 << 10;

  /** The length of the rest, and its checksum. */
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private final FileOps files;
  private final Path file;
  private int nextSlot;

  VoteFile(FileOps files, Path file) {
    this.files = files;
    this.file = file;
  }

  /** The state with everything that this supervisor has stored here. */
  DurableState applyTo(DurableState loaded) throws IOException {
    byte[] content;
    try {
      content = files.read(file);
    } catch (NoSuchFileException e) {
      return loaded;
    }
    DurableState state = loaded;
    for (int start = 0; start + HEADER_BYTES <= content.length; start += SLOT_BYTES) {
      ByteBuffer header = ByteBuffer.wrap(content, start, HEADER_BYTES);
      int length = header.getInt();
      int body = start + HEADER_BYTES;
      if (length > 0
          && length <= content.length - body
          && header.getInt() == checksum(content, body, length)) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content, body, length));
        state = decode(in, loaded.myId()).applyTo(state);
      }
    }
    return state;
  }

  private static StateDelta decode(DataInputStream in, String myId) throws IOException {
    int format = in.readInt();
    if (format != FORMAT) {
      throw new IOException(
          "it has format "
              + format
              + "; start the release that wrote it, and stop that with SIGTERM");
    }
    if (!in.readUTF().equals(myId)) {
      return StateDelta.NONE; // The configuration file was replaced, and with it the supervisor.
    }
    Epoch current = new Epoch(in.readLong());
    List<StateDelta.Master> masters = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      masters.add(
          new StateDelta.Master(
              in.readUTF(),
              new Endpoint(in.readUTF(), in.readInt()),
              new Epoch(in.readLong()),
              new Endpoint(in.readUTF(), in.readInt()),
              new Epoch(in.readLong()),
              new Epoch(in.readLong())));
    }
    return new StateDelta(current, masters);
  }

  /** Stores a delta durably, with one write and one sync. It must include the previous one. */
  void write(String myId, StateDelta delta) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(new byte[HEADER_BYTES]);
    out.writeInt(FORMAT);
    out.writeUTF(myId);
    out.writeLong(delta.currentEpoch().value());
    out.writeInt(delta.masters().size());
    for (StateDelta.Master master : delta.masters()) {
      out.writeUTF(master.name());
      out.writeUTF(master.baseAddress().host());
      out.writeInt(master.baseAddress().port());
      out.writeLong(master.baseEpoch().value());
      out.writeUTF(master.address().host());
      out.writeInt(master.address().port());
      out.writeLong(master.configEpoch().value());
      out.writeLong(master.leaderEpoch().value());
    }
    if (bytes.size() > SLOT_BYTES) {
      throw new IOException("the changes do not fit in a slot");
    }
    byte[] slot = bytes.toByteArray();
    int length = slot.length - HEADER_BYTES;
    ByteBuffer.wrap(slot).putInt(length).putInt(checksum(slot, HEADER_BYTES, length));
    files.writeDurably(file, (long) nextSlot * SLOT_BYTES, slot);
    nextSlot = 1 - nextSlot;
  }

  private static int checksum(byte[] content, int start, int length) {
    CRC32C crc = new CRC32C();
    crc.update(content, start, length);
    return (int) crc.getValue();
  }

  /** Empties both slots durably, and creates the file if it is missing. */
  void clear() throws IOException {
    byte[] empty = new byte[2 * SLOT_BYTES];
    if (exists()) {
      files.writeDurably(file, 0, empty);
      return;
    }
    AtomicFile created = new AtomicFile(files, file);
    created.deleteLeftovers();
    try {
      created.replace(empty);
    } catch (StepFailed e) {
      throw e.error;
    }
  }

  boolean exists() {
    return Files.exists(file);
  }

  void delete() throws IOException {
    try {
      new AtomicFile(files, file).delete();
    } catch (StepFailed e) {
      throw e.error;
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
