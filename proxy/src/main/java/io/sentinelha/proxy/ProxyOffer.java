package io.sentinelha.proxy;

import io.netty.util.NetUtil;
import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.net.BindAddress;
import java.net.InetAddress;
import java.util.List;

/** The address at which this proxy offers to serve the applications that ask the supervisors. */
final class ProxyOffer {

  private final ProxyConfig config;
  private final MasterSection section;

  /** The supervisors prefer the oldest proxy, so that one which returns moves no client. */
  private final long startedAt = System.currentTimeMillis();

  private String ownHost = "";
  private String ownName = "";
  private boolean usesNames;
  private long servedAt;

  /** Whether its ports are open. */
  volatile boolean isListening;

  ProxyOffer(ProxyConfig config, MasterSection section) {
    this.config = config;
    this.section = section;
  }

  /**
   * The proxy has a connection to the master. Its address on that connection is the same for all
   * supervisors, unlike that on theirs. Debian resolves a machine's own name to a loopback address.
   */
  void onServing(HostPort master, String localHost, long now) {
    servedAt = now;
    usesNames = isName(master.host());
    if (!localHost.isEmpty() && isLoopback(localHost) == isLoopback(master.host())) {
      ownHost = localHost;
    }
  }

  /**
   * A supervisor on this machine shows its host name, which the certificate has in place of an
   * address.
   */
  void onSupervisorConnected(HostPort supervisor, InetAddress remote, String localHost) {
    boolean isLocal =
        remote.isLoopbackAddress()
            || remote.equals(NetUtil.createInetAddressFromIpAddressString(localHost));
    if (isLocal && ownName.isEmpty() && isName(supervisor.host())) {
      ownName = supervisor.host();
    }
  }

  /**
   * The fields for SENTINEL PROXY HEALTH. The offer outlasts a failover, which this proxy hides,
   * but ends when it has had no master for as long as it holds a request.
   */
  List<String> fields(long now, long holdMillis) {
    // Applications reach the proxy as they would reach the servers.
    boolean isTls = config.tlsReplication.value();
    long listener = (isTls ? section.tlsPort : section.port).value();
    long port = section.announcePort.value() != 0 ? section.announcePort.value() : listener;
    String host =
        config.announceIp.value().isEmpty() ? ownHostIfBound(isTls) : config.announceIp.value();
    return isListening && listener != 0 && !host.isEmpty() && now - servedAt <= holdMillis
        ? List.of(
            "announce",
            new HostPort(host, (int) port).toString(),
            "started",
            Long.toString(startedAt))
        : List.of();
  }

  private String ownHostIfBound(boolean isTls) {
    boolean isBound =
        BindAddress.parse(List.of(config.bindOf(isTls).split(" +"))).stream()
            .map(BindAddress::host)
            .anyMatch(bound -> bound.matches("\\*|::\\*|[0.:]+") || bound.equals(ownHost));
    if (!isBound) {
      return "";
    }
    return usesNames && !ownName.isEmpty() ? ownName : ownHost;
  }

  private static boolean isName(String host) {
    return NetUtil.createInetAddressFromIpAddressString(host) == null && !isLoopback(host);
  }

  private static boolean isLoopback(String host) {
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
    return address == null ? host.equals("localhost") : address.isLoopbackAddress();
  }
}
