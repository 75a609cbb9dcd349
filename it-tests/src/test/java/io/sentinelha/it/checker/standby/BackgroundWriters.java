package io.sentinelha.it.checker.standby;

import io.sentinelha.it.checker.standby.ClientModel.WriteStyle;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Clients that keep writing new keys during a switchover, and reconnect after an error. */
final class BackgroundWriters implements AutoCloseable {

  private static final List<WriteStyle> STYLES = List.of(WriteStyle.values());
  private static final String PREFIX = "during:";
  private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

  private final ClientModel model;
  private final List<Thread> threads = new ArrayList<>();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> attempted = ConcurrentHashMap.newKeySet();
  private volatile boolean isRunning = true;

  BackgroundWriters(ClientModel model, List<SiteProcess> targets) {
    this.model = model;
    targets.forEach(target -> threads.add(new Thread(() -> write(target))));
    threads.forEach(Thread::start);
  }

  private void write(SiteProcess target) {
    int count = 0;
    while (isRunning) {
      try (RespClient client = target.connect(model.user)) {
        while (isRunning) {
          WriteStyle style = STYLES.get(++count % STYLES.size());
          String key = PREFIX + target.home.getFileName() + ":" + style + ":" + count;
          attempted.add(key);
          style.set(client, key, "1");
          acknowledged.add(key);
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } catch (IOException refused) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Adds the acknowledged writes to the model, and those others that have taken effect. */
  void finish(SiteProcess master) throws IOException, InterruptedException {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
    Map<String, String> data = master.data();
    attempted.stream()
        .filter(key -> acknowledged.contains(key) || data.containsKey("0/" + key))
        .forEach(key -> model.noteWritten(key, "1"));
  }

  @Override
  public void close() {
    isRunning = false;
  }
}
