package io.sentinelha.resp.server;

import java.util.ArrayList;
import java.util.List;

/**
 * The startup, periodic and end-of-iteration callbacks of command modules, run in registration
 * order.
 */
final class Hooks {

  private final List<Runnable> beforeStart = new ArrayList<>();
  private final List<Runnable> cron = new ArrayList<>();
  private final List<Runnable> endOfTurn = new ArrayList<>();

  void addBeforeStart(Runnable task) {
    beforeStart.add(task);
  }

  void beforeStart() {
    beforeStart.forEach(Runnable::run);
  }

  void addCron(Runnable task) {
    cron.add(task);
  }

  void cron() {
    cron.forEach(Runnable::run);
  }

  void addEndOfTurn(Runnable task) {
    endOfTurn.add(task);
  }

  void endOfTurn() {
    for (int i = 0; i < endOfTurn.size(); i++) { // Hot path: avoid an iterator.
      endOfTurn.get(i).run();
    }
  }
}
