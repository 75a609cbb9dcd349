package io.sentinelha.quorum.standby;

import java.util.Optional;
import java.util.OptionalLong;

/** What a supervisor tells the proxies about its group's role. */
public record RoleReport(RoleRecord role, StandbyData data) {

  public static final RoleReport NONE = new RoleReport(RoleRecord.NONE, StandbyData.UNKNOWN);

  public RoleReport agedBy(long millis) {
    return new RoleReport(role, data.agedBy(millis));
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<RoleReport> parse(String text) {
    String[] parts = text.split(" ", -1);
    if (parts.length != 4 || !(parts[1] + " " + parts[2]).matches("\\d{1,18} -?\\d{1,18}")) {
      return Optional.empty();
    }
    long floor = Long.parseLong(parts[1]);
    long millis = Long.parseLong(parts[2]);
    OptionalLong age = millis < 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    return RoleRecord.parse(parts[0])
        .flatMap(role ->
            StandbyData.parse(parts[3])
                .map(histories -> new RoleReport(role, new StandbyData(histories, floor, age))));
  }

  @Override
  public String toString() {
    return String.join(
        " ",
        role.toString(),
        Long.toString(data.floor()),
        Long.toString(data.ageMillis().orElse(-1)),
        StandbyData.format(data.histories()));
  }
}
