package io.sentinelha.core.engine;

/** The two connections to a data node: a subscribed connection accepts no commands. */
public enum ChannelKind {
  COMMAND,
  /** Subscribed to the hello channel. Peers have none: they are sent hellos directly. */
  PUBSUB
}
