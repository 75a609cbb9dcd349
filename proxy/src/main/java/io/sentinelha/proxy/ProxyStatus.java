package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of what the proxy does for one master.
 *
 * @param epoch the config epoch of the address; -1 until one is known
 * @param available whether the master takes connections
 * @param held whether requests wait for a switchover
 * @param supervisors how many supervisors answer
 * @param replicas how many replicas the replica port uses
 * @param requests how many requests servers have answered
 * @param heldMillis the total duration of all holds
 * @param forwarding whether a standby's clients go to its source
 * @param refusing whether a standby's clients get MASTERDOWN
 * @param abandonedMoves how many clients were disconnected because a planned switch could not move
 *     them
 */
public record ProxyStatus(
    String name,
    Optional<HostPort> address,
    long epoch,
    boolean available,
    boolean held,
    int supervisors,
    int replicas,
    int clients,
    long requests,
    long switches,
    long heldMillis,
    Map<Incident, Long> incidents,
    Map<ConnectFailure, Long> connectFailures,
    boolean forwarding,
    boolean refusing,
    long abandonedMoves) {}
