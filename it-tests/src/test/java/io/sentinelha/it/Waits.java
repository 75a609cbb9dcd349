package io.sentinelha.it;

import io.sentinelha.group.Await;
import io.sentinelha.group.Node;

/** Waits with the timeout that most tests share. It is long, because the machine may be busy. */
public final class Waits {

  public static final int WAIT_MILLIS = 60_000;

  private Waits() {}

  public static void until(String what, Await.Condition condition) {
    Await.until(what, WAIT_MILLIS, condition);
  }

  public static void untilLogged(Node node, String text) {
    until(node.name() + " logs " + text, () -> node.output().contains(text));
  }
}
