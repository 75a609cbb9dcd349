package io.sentinelha.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Wraps standard input and keeps a copy of the bytes read, to pass on to a daemonized child. */
final class KeptInput extends InputStream {

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private boolean wasAsked;

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    wasAsked = true;
    int count = System.in.read(into, from, length);
    kept.write(into, from, Math.max(0, count));
    return count;
  }

  boolean wasAsked() {
    return wasAsked;
  }

  byte[] kept() {
    return kept.toByteArray();
  }
}
