package io.sentinelha.core.engine;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A setting of a data node, as CONFIG GET reports it and CONFIG SET takes it. */
public record ServerSetting(String name, String value) {

  public static ServerSetting of(String name, int value) {
    return new ServerSetting(name, Integer.toString(value));
  }

  /** Empty if the server lacks the setting. */
  public static Optional<String> text(List<ServerSetting> settings, String name) {
    return settings.stream().filter(s -> s.name.equals(name)).map(s -> s.value).findFirst();
  }

  /** Empty if the server lacks the setting, or its value is no small natural number. */
  public static OptionalInt number(List<ServerSetting> settings, String name) {
    return text(settings, name).filter(value -> value.matches("\\d{1,9}")).stream()
        .mapToInt(Integer::parseInt)
        .findFirst();
  }
}
