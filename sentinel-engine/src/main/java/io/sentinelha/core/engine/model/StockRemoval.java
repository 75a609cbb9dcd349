package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.Removal;
import java.util.Optional;

/**
 * A replica is to leave a lossless group of stock servers, once the others have its writes.
 *
 * @param target the master's data after that replica stopped confirming; empty until it is read
 */
public record StockRemoval(
    long requestId, Removal removal, Endpoint address, long since, Optional<NodeData> target) {

  public StockRemoval withTarget(NodeData data) {
    return new StockRemoval(requestId, removal, address, since, Optional.of(data));
  }
}
