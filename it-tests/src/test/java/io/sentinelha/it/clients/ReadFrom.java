package io.sentinelha.it.clients;

/** Whether a client reads from the master or from replicas. */
enum ReadFrom {
  PRIMARY,
  REPLICAS
}
