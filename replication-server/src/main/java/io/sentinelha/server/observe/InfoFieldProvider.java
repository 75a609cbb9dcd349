package io.sentinelha.server.observe;

/** Provides fields for one INFO section. */
@FunctionalInterface
public interface InfoFieldProvider {

  /** Adds its fields, in order. */
  void write(InfoText line);
}
