package io.sentinelha.core.engine;

/**
 * The last hello of a supervisor whose master is not accepted as this group's master.
 *
 * @param since when the first of the sender's ignored hellos arrived
 * @param receivedAt when the last one arrived
 * @param isLogged whether it was announced, which waits until the nodes have replied to INFO
 */
public record IgnoredHello(
    HelloMessage hello, Reason reason, long since, long receivedAt, boolean isLogged) {

  public enum Reason {
    UNRELATED("that server is unrelated to this group's nodes and replication history"),
    NOT_A_VOTER("the sender is neither a cluster member nor a known redis-sentinel");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  public IgnoredHello logged() {
    return new IgnoredHello(hello, reason, since, receivedAt, true);
  }
}
