package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * The message that supervisors send every two seconds and after each change, with the sender's
 * identity and the master's address. On the wire it is exactly eight comma-separated fields.
 *
 * @param from the sender's announced address
 * @param runId the sender's id; see {@link TextValidator#isId}
 * @param currentEpoch not validated: the receiver checks that it is plausible
 * @param configEpoch the version of the master's address; not validated either
 */
public record HelloMessage(
    Endpoint from,
    String runId,
    long currentEpoch,
    String masterName,
    Endpoint master,
    long configEpoch) {

  /** The channel on which data nodes carry hellos. */
  public static final String CHANNEL = "__sentinel__:hello";

  /** Over twice the longest hello with its signature. Longer messages are dropped unread. */
  public static final int MAX_BYTES = 8 << 10;

  private static final int FIELDS = 8;
  private static final int DECIMAL = 10;

  /** Parses a payload; empty if it is not a hello. */
  public static Optional<HelloMessage> parse(String payload) {
    int[] commas = commas(payload); // Hellos are most of the input, so avoid String.split.
    if (commas.length == 0) {
      return Optional.empty();
    }
    Optional<String> sender = HostName.canonical(payload.substring(0, commas[0]));
    Optional<String> master = HostName.canonical(payload.substring(commas[4] + 1, commas[5]));
    String runId = payload.substring(commas[1] + 1, commas[2]);
    // A peer whose id cannot be saved would count as a voter only until the next restart.
    if (sender.isEmpty() || master.isEmpty() || !TextValidator.isId(runId)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new HelloMessage(
              new Endpoint(
                  sender.get(), Integer.parseInt(payload, commas[0] + 1, commas[1], DECIMAL)),
              runId,
              Long.parseLong(payload, commas[2] + 1, commas[3], DECIMAL),
              payload.substring(commas[3] + 1, commas[4]),
              new Endpoint(
                  master.get(), Integer.parseInt(payload, commas[5] + 1, commas[6], DECIMAL)),
              Long.parseLong(payload, commas[6] + 1, payload.length(), DECIMAL)));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // An invalid port or epoch.
    }
  }

  /** The positions of the commas; empty if the number of fields is wrong. */
  private static int[] commas(String payload) {
    int[] commas = new int[FIELDS - 1];
    int at = -1;
    for (int i = 0; i < commas.length; i++) {
      at = payload.indexOf(',', at + 1);
      if (at < 0) {
        return new int[0];
      }
      commas[i] = at;
    }
    return payload.indexOf(',', at + 1) < 0 ? commas : new int[0];
  }

  /** Whether the sender or the master is given by a host name. */
  public boolean hasNames() {
    return HostName.isName(from.host()) || HostName.isName(master.host());
  }

  public String format() {
    String sender = from.host() + "," + from.port() + "," + runId + "," + currentEpoch;
    String masterFields = masterName + "," + master.host() + "," + master.port();
    return sender + "," + masterFields + "," + configEpoch;
  }
}
