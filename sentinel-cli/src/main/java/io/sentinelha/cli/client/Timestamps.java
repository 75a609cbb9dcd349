package io.sentinelha.cli.client;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** The format of the times in a list of events. */
public final class Timestamps {

  /** Always prints milliseconds, so that columns line up. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private Timestamps() {}
}
