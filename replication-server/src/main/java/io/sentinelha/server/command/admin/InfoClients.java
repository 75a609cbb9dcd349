package io.sentinelha.server.command.admin;

import io.sentinelha.resp.server.ClientRegistry;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.InfoFieldProvider;
import io.sentinelha.server.observe.InfoText;

/**
 * Writes the Clients section of INFO. Buffer sizes are sampled, as in Redis: after a failover every
 * client may send INFO, so visiting all clients for each reply would take quadratic time.
 */
final class InfoClients implements InfoFieldProvider {

  private static final long SAMPLE_NANOS = 100_000_000;

  private final DataEngine engine;
  private long sampledNanos;
  private long largestInput;
  private long largestOutput;

  InfoClients(DataEngine engine) {
    this.engine = engine;
    this.sampledNanos = engine.nanos() - SAMPLE_NANOS;
  }

  @Override
  public void write(InfoText line) {
    if (engine.nanos() - sampledNanos >= SAMPLE_NANOS) {
      sampleBuffers();
    }
    ClientRegistry clients = engine.clients();
    var limit = engine.settings().find("maxclients");
    line.accept("connected_clients", clients.count() - clients.replicaCount());
    line.accept("cluster_connections", 0);
    line.accept("maxclients", limit == null ? "0" : limit.get());
    line.accept("client_recent_max_input_buffer", largestInput);
    line.accept("client_recent_max_output_buffer", largestOutput);
    line.accept("blocked_clients", engine.blocking().count() + clients.pausedCount());
    line.accept("tracking_clients", engine.invalidations().clients());
    line.accept("clients_in_timeout_table", 0);
  }

  private void sampleBuffers() {
    sampledNanos = engine.nanos();
    largestInput = 0;
    largestOutput = 0;
    for (ServerClient client : engine.clients().all()) {
      Transport transport = client.transport();
      largestInput = Math.max(largestInput, transport.queryBytes() + transport.queryFree());
      largestOutput = Math.max(largestOutput, transport.outputBytes());
    }
  }
}
