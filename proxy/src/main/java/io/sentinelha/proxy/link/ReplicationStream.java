package io.sentinelha.proxy.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Reads what a source sends after its reply to PSYNC, and renames the channel of its hellos in
 * place. The standby's supervisors would otherwise take the source's for their peers. Only the last
 * byte of the name changes, so offsets stay equal and nothing needs to be held back.
 *
 * <p>It also stops at the SELECT of a database that the standby lacks. Redis would skip that
 * command, and apply the following writes to the previous database.
 */
final class ReplicationStream {

  private static final byte[] PUBLISH = "publish".getBytes(ISO_8859_1);
  private static final byte[] SELECT = "select".getBytes(ISO_8859_1);
  private static final byte[] CHANNEL = "__sentinel__:hello".getBytes(ISO_8859_1);
  private static final int MARK_BYTES = 40;
  private static final int MAX_LINE = 64;

  private enum Part {
    SNAPSHOT_HEADER,
    SNAPSHOT,
    /**
     * A snapshot without a length. The source sends nothing after its mark until it gets an ACK.
     */
    MARKED_SNAPSHOT,
    COMMAND_HEADER,
    ARGUMENT_HEADER,
    ARGUMENT
  }

  private final StringBuilder line = new StringBuilder();
  private final byte[] tail = new byte[MARK_BYTES];
  private final LongSupplier databases;
  private byte[] mark = new byte[0];
  private Part part;

  /** Of the snapshot, or of the argument with its line end. */
  private long bytesLeft;

  private long arguments;
  private long argument;

  /** Whether the command so far can be a PUBLISH on the hello channel. */
  private boolean mayBeHello;

  private boolean mayBeSelect;
  private long database;

  /**
   * @param databases how many the standby has
   */
  ReplicationStream(boolean beginsWithSnapshot, LongSupplier databases) {
    this.databases = databases;
    part = beginsWithSnapshot ? Part.SNAPSHOT_HEADER : Part.COMMAND_HEADER;
  }

  /** Whether the source writes a snapshot straight to this connection, and not from a file. */
  boolean isInDisklessSnapshot() {
    return part == Part.MARKED_SNAPSHOT;
  }

  /**
   * Processes the next bytes, without moving the buffer's indexes.
   *
   * @throws IllegalArgumentException if they are not a replication stream
   * @throws MissingDatabaseException before the end of such a SELECT
   */
  void process(ByteBuf data) {
    int at = data.readerIndex();
    while (at < data.writerIndex()) {
      at =
          switch (part) {
            case SNAPSHOT -> skip(data, at);
            case MARKED_SNAPSHOT -> seekMark(data, at);
            case ARGUMENT -> readArgument(data, at);
            default -> readLine(data, at);
          };
    }
  }

  private int readLine(ByteBuf data, int from) {
    for (int at = from; at < data.writerIndex(); at++) {
      char next = (char) data.getUnsignedByte(at);
      if (next == '\n') {
        onLine();
        line.setLength(0);
        return at + 1;
      }
      if (next != '\r' && line.length() < MAX_LINE) {
        line.append(next);
      }
    }
    return data.writerIndex();
  }

  /** Empty lines keep the connection alive. */
  private void onLine() {
    if (part == Part.ARGUMENT_HEADER) {
      long length = number('$');
      mayBeHello &= argument < 2 && length == expected().length;
      mayBeSelect &= argument == 1 || length == SELECT.length;
      bytesLeft = length + 2;
      part = Part.ARGUMENT;
    } else if (part == Part.COMMAND_HEADER && !line.isEmpty()) {
      arguments = number('*');
      argument = 0;
      mayBeHello = arguments == 3;
      mayBeSelect = arguments == 2;
      database = 0;
      part = arguments > 0 ? Part.ARGUMENT_HEADER : part;
    } else if (line.indexOf("$EOF:") == 0) {
      mark = line.substring("$EOF:".length()).getBytes(ISO_8859_1);
      part = Part.MARKED_SNAPSHOT;
    } else if (!line.isEmpty()) {
      bytesLeft = number('$');
      part = Part.SNAPSHOT;
    }
  }

  private long number(char type) {
    if (line.length() < 2 || line.charAt(0) != type || !hasOnlyDigits()) {
      // An error quotes no data, but anything else may be part of a value.
      throw new IllegalArgumentException(
          line.indexOf("-") == 0 ? line.toString() : "its stream is not in the protocol of Redis");
    }
    return Long.parseLong(line, 1, line.length(), 10);
  }

  private boolean hasOnlyDigits() {
    for (int i = 1; i < line.length(); i++) {
      if (line.charAt(i) < '0' || line.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private int readArgument(ByteBuf data, int at) {
    if (bytesLeft <= 2 || !(mayBeHello || mayBeSelect)) {
      return skip(data, at);
    }
    return mayBeHello ? compare(data, at) : readSelect(data, at);
  }

  private int readSelect(ByteBuf data, int at) {
    byte found = data.getByte(at);
    if (argument == 0) {
      mayBeSelect = SELECT[SELECT.length + 2 - (int) bytesLeft] == (byte) (found | 0x20);
    } else {
      database = 10 * database + found - '0';
    }
    if (--bytesLeft == 2 && argument == 1 && database >= databases.getAsLong()) {
      throw new MissingDatabaseException(database);
    }
    return at + 1;
  }

  private byte[] expected() {
    return argument == 0 ? PUBLISH : CHANNEL;
  }

  private int compare(ByteBuf data, int at) {
    byte[] name = expected();
    int index = name.length + 2 - (int) bytesLeft;
    byte found = data.getByte(at);
    mayBeHello = name[index] == (argument == 0 ? (byte) (found | 0x20) : found);
    if (mayBeHello && argument == 1 && index == name.length - 1) {
      data.setByte(at, '_');
    }
    bytesLeft--;
    return at + 1;
  }

  private int skip(ByteBuf data, int at) {
    int count = (int) Math.min(bytesLeft, data.writerIndex() - at);
    bytesLeft -= count;
    if (bytesLeft == 0) {
      part =
          part == Part.ARGUMENT && ++argument < arguments
              ? Part.ARGUMENT_HEADER
              : Part.COMMAND_HEADER;
    }
    return at + count;
  }

  private int seekMark(ByteBuf data, int at) {
    int count = Math.min(MARK_BYTES, data.writerIndex() - at);
    System.arraycopy(tail, count, tail, 0, MARK_BYTES - count);
    byte[] last = ByteBufUtil.getBytes(data, data.writerIndex() - count, count);
    System.arraycopy(last, 0, tail, MARK_BYTES - count, count);
    if (Arrays.equals(tail, mark)) {
      part = Part.COMMAND_HEADER;
    }
    return data.writerIndex();
  }
}
