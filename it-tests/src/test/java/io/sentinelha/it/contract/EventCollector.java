package io.sentinelha.it.contract;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Collects all events of a supervisor and splits them by test step. To mark the end of a step it
 * changes a setting, whose {@code +set} event follows the events of the step.
 */
final class EventCollector implements AutoCloseable {

  private static final int WAIT_MILLIS = 30_000;
  private static final int FIRST_MARK = 60_001;

  /** Events that are excluded from the comparison. */
  private static final List<Pattern> NOISE =
      List.of(
          // The fake peers of a test are marked as down at an unpredictable time.
          Pattern.compile("[+-]sdown sentinel .*"),
          // Depends on when each side next sends INFO.
          Pattern.compile("[+-]role-change .*"),
          // When a test forces TILT mode, the count depends on each side's timer.
          Pattern.compile("[+-]tilt .*"),
          // Only Sentinel HA reports the data lost in a failover.
          Pattern.compile("[+]loss .*"),
          // Only Sentinel HA saves a delay of full syncs.
          Pattern.compile("[+]sync-delay-saved .*"),
          // Only Sentinel HA reports a duplicate supervisor ID.
          Pattern.compile("[+]sentinel-same-id .*"));

  private final ComparedSupervisor side;
  private final RespClient subscriber;
  private final RespClient control;
  private int mark = FIRST_MARK;

  EventCollector(ComparedSupervisor side) throws IOException {
    this.side = side;
    this.subscriber = new RespClient(side.port(), WAIT_MILLIS);
    this.control = new RespClient(side.port(), WAIT_MILLIS);
    subscriber.send("PSUBSCRIBE", "*");
    subscriber.receive(WAIT_MILLIS);
  }

  /** The masked events since the last call. */
  List<String> take() throws IOException {
    List<String> received = new ArrayList<>();
    // The step's events may wait for a disk write. The reply to the first mark waits for it too, so
    // they are all published before the second mark.
    setMark();
    setMark();
    String end = "failover-timeout " + mark;
    for (String event = next(); !event.endsWith(end); event = next()) {
      if (!event.contains("failover-timeout " + (mark - 1)) && !isNoise(event)) {
        received.add(side.masking().apply(event));
      }
    }
    return received;
  }

  private void setMark() throws IOException {
    mark++;
    String value = Integer.toString(mark);
    RespValue done = control.call("SENTINEL", "SET", "mymaster", "failover-timeout", value);
    if (!RespClient.text(done).equals("OK")) {
      throw new IOException("no mark was set: " + done);
    }
  }

  /** Waits for an event, and returns the masked events up to and including it. */
  List<String> await(String beginning) throws IOException {
    List<String> received = new ArrayList<>();
    String event;
    do {
      event = next();
      if (!isNoise(event) || event.startsWith(beginning)) {
        received.add(side.masking().apply(event));
      }
    } while (!event.startsWith(beginning));
    return received;
  }

  private String next() throws IOException {
    List<RespValue> message = RespClient.elements(subscriber.receive(WAIT_MILLIS));
    return RespClient.text(message.get(2)) + " " + RespClient.text(message.get(3));
  }

  private static boolean isNoise(String event) {
    return NOISE.stream().anyMatch(pattern -> pattern.matcher(event).matches());
  }

  @Override
  public void close() {
    subscriber.close();
    control.close();
  }
}
