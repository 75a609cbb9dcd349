package io.sentinelha.proxy.config;

import io.sentinelha.proxy.link.SourceSection;
import io.sentinelha.proxy.net.ServerDirectives;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.OnExecFailure;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directives that apply to one master. */
public final class MasterSection {
  private static final long DAY_MILLIS = 86_400_000;

  public final String name;
  final Settings settings = new Settings();
  public final LongSetting port = port("port", 6379);
  public final LongSetting tlsPort = port("tls-port", 0);
  public final LongSetting replicaPort = port("replica-port", 0);
  public final LongSetting tlsReplicaPort = port("tls-replica-port", 0);
  public final LongSetting replicaMaxLag = millis("replica-max-lag", 10_000, 1_000);

  /** 0 while it is unset: it then follows the master's down-after-milliseconds. */
  public final LongSetting holdTimeout = millis("hold-timeout", 0, 100);

  /** 0 while it is unset, like {@link #holdTimeout}. */
  public final LongSetting serverTimeout = millis("server-timeout", 0, 1_000);

  public final LongSetting waitTimeout = millis("wait-timeout", 2_000, 1);

  /** -1 while it is unset: the proxy then follows the group's write-safety. */
  public final LongSetting waitReplicas =
      settings.add(LongSetting.of("wait-replicas", -1, -1, 100));

  public final BoolSetting sharesWrites = settings.add(new BoolSetting("share-writes", true));

  /** The port by which applications reach it, if that differs; otherwise 0. */
  public final LongSetting announcePort = port("announce-port", 0);

  public final TextSetting unixSocket = settings.add(TextSetting.of("unixsocket", ""));
  public final TextSetting unixMode = settings.add(TextSetting.fileMode("unixsocketperm"));
  public final SourceSection source = new SourceSection(settings);

  private final TextSetting onFailure =
      settings.add(TextSetting.oneOf("on-failure", "error", "error", "disconnect"));
  private final TextSetting disconnectUsers =
      settings.add(TextSetting.words("disconnect-users", "jobs", UnaryOperator.identity()));
  private final TextSetting onExecFailure =
      settings.add(TextSetting.oneOf("on-exec-failure", "auto", "auto", "disconnect", "error"));
  private final TextSetting sentinels =
      settings.add(TextSetting.words("sentinels", "", ServerDirectives::checked));
  private final TextSetting sentinelUser = settings.add(TextSetting.of("sentinel-user", ""));
  private final TextSetting sentinelPass = ServerDirectives.password(settings, "sentinel-pass");
  private final TextSetting masterUser = settings.add(TextSetting.of("masteruser", ""));
  private final TextSetting masterAuth = ServerDirectives.password(settings, "masterauth");

  MasterSection(String name) {
    this.name = name;
  }

  private LongSetting port(String directive, int value) {
    return settings.add(LongSetting.of(directive, value, 0, 65535));
  }

  private LongSetting millis(String directive, long value, long min) {
    return settings.add(LongSetting.time(directive, value, min, DAY_MILLIS, TimeUnit.MILLISECONDS));
  }

  public List<HostPort> supervisors() {
    return ServerDirectives.parse(sentinels.value());
  }

  List<LongSetting> ports() {
    return List.of(port, tlsPort, replicaPort, tlsReplicaPort);
  }

  /** Whether both have a port or a Unix socket in common. */
  boolean overlaps(MasterSection other) {
    String socket = unixSocket.value();
    return (!socket.isEmpty() && socket.equals(other.unixSocket.value()))
        || allPorts().stream()
            .map(LongSetting::value)
            .anyMatch(
                port -> port != 0 && other.allPorts().stream().anyMatch(p -> p.value() == port));
  }

  /** Those of the clients, and those of the link. */
  List<LongSetting> allPorts() {
    return Stream.concat(ports().stream(), Stream.of(source.port, source.tlsPort)).toList();
  }

  /** The address by which supervisors show this proxy to operators. */
  public String addressAt(String host) {
    return ports().stream()
        .filter(port -> port.value() != 0)
        .map(port -> new HostPort(host, (int) port.value()).toString())
        .findFirst()
        .orElse(host + ":0");
  }

  String describe() {
    String open =
        Stream.<Setting>concat(allPorts().stream(), Stream.of(unixSocket))
            .filter(p -> !p.get().isEmpty() && !p.get().equals("0"))
            .map(p -> p.name() + " " + p.get())
            .collect(Collectors.joining(", "));
    return name + " on " + open + ", sentinels " + sentinels.value();
  }

  /** Takes the user's name with one character per byte. */
  public boolean disconnectsUser(String user) {
    return onFailure.value().equals("disconnect")
        || List.of(ConfigTokens.toBytes(disconnectUsers.value()).split(" ")).contains(user);
  }

  public OnExecFailure onExecFailure() {
    return OnExecFailure.of(onExecFailure.value());
  }

  public boolean usesReplicas() {
    return replicaPort.value() != 0 || tlsReplicaPort.value() != 0;
  }

  /** The AUTH command for supervisors; empty if none is needed. */
  public List<String> supervisorLogin() {
    return ServerDirectives.login(sentinelUser, sentinelPass);
  }

  /** The AUTH command for the proxy's own server connections. Clients log in for themselves. */
  public List<String> serverLogin() {
    return ServerDirectives.login(masterUser, masterAuth);
  }

  /** The user of that login, with one character per byte. */
  public String serverUser() {
    List<String> login = serverLogin();
    return login.size() > 2 ? login.get(1) : "default";
  }
}
