package io.sentinelha.core.link;

import java.util.Optional;

/** A node's reply to a command: a value or an error. */
public record Answer<T>(Optional<T> value, Optional<String> error) {

  /** Stands for a reply that did not come. */
  public static <T> Answer<T> none() {
    return new Answer<>(Optional.empty(), Optional.empty());
  }
}
