package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a command to a data node, ahead of any that the engine decides on later. */
@FunctionalInterface
interface NodeQuery {

  /** The reply is empty if the node refuses the command, or does not answer in time. */
  CompletableFuture<Optional<List<String>>> ask(Endpoint node, List<String> command);
}
