package io.sentinelha.resp.server.loop;

/**
 * The transport of an internal client, such as the one that replays a file. It discards all output.
 */
public class NullTransport implements Transport {

  @Override
  public void write(byte[] bytes, int from, int length) {}

  @Override
  public void scheduleFlush() {}

  @Override
  public void resume() {}

  @Override
  public void closeAfterReply() {}

  @Override
  public void close() {}

  @Override
  public String remote() {
    return "?:0";
  }

  @Override
  public String local() {
    return "?:0";
  }

  @Override
  public int descriptor() {
    return -1;
  }
}
