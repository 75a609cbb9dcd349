package io.sentinelha.proxy.link;

import io.netty.handler.ssl.SslContext;
import io.sentinelha.proxy.net.ServerDirectives;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.net.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directives of one master's link to the source of a standby. */
public final class SourceSection {

  private static final String PREFIX = "source-";

  public final LongSetting port;
  public final LongSetting tlsPort;
  public final TextSetting sentinels;
  public final BoolSetting forwards;

  private final TextSetting master;
  private final TextSetting server;
  private final TextSetting user;
  private final TextSetting password;
  private final TextSetting sentinelUser;
  private final TextSetting sentinelPassword;
  private final BoolSetting usesTls;
  private final List<TextSetting> tlsDirectives = new ArrayList<>();

  /** The same directives without their prefix, which is how {@link TlsSettings} reads them. */
  private final Settings tlsValues = new Settings();

  private final TlsSettings tls = TlsSettings.declare(tlsValues);
  private volatile @Nullable SslContext context;

  public SourceSection(Settings settings) {
    port = settings.add(LongSetting.of("standby-port", 0, 0, 65535));
    tlsPort = settings.add(LongSetting.of("tls-standby-port", 0, 0, 65535));
    sentinels = settings.add(TextSetting.words("source-sentinels", "", ServerDirectives::checked));
    master = settings.add(TextSetting.of("source-master", ""));
    server = settings.add(TextSetting.phrase("source-server", "", SourceSection::checked));
    forwards = settings.add(new BoolSetting("source-forward", false));
    user = settings.add(TextSetting.of("source-user", ""));
    password = ServerDirectives.password(settings, "source-pass");
    sentinelUser = settings.add(TextSetting.of("source-sentinel-user", ""));
    sentinelPassword = ServerDirectives.password(settings, "source-sentinel-pass");
    usesTls = settings.add(new BoolSetting("source-tls", false));
    for (String name : List.of("ca-cert-file", "cert-file", "key-file", "expected-peer-name")) {
      tlsDirectives.add(settings.add(TextSetting.phrase("source-tls-" + name, "", String::strip)));
    }
    tlsDirectives.add(ServerDirectives.password(settings, "source-tls-key-file-pass"));
  }

  private static String checked(String address) {
    return address.isEmpty() ? address : HostPort.parse(address).toString();
  }

  public boolean isConfigured() {
    return !sentinels.value().isEmpty() || !server.value().isEmpty();
  }

  /** What is wrong with these directives together. */
  public List<String> problems(long waitReplicas) {
    List<String> problems = new ArrayList<>();
    boolean listens = port.value() + tlsPort.value() > 0;
    if (!sentinels.value().isEmpty() && !server.value().isEmpty()) {
      problems.add("source-sentinels and source-server exclude each other: remove one");
    }
    if (sentinels.value().isEmpty() != master.value().isEmpty()) {
      problems.add("source-sentinels and source-master belong together: set both, or neither");
    }
    if ((listens || forwards.value()) && !isConfigured()) {
      problems.add("the link has no source: set source-sentinels or source-server");
    }
    if (isConfigured() && !listens) {
      problems.add("the link has no port: set standby-port or tls-standby-port");
    }
    if (forwards.value() && waitReplicas > 0) {
      problems.add(
          "wait-replicas cannot confirm writes at the source: remove it until the switchover");
    }
    if (usesTls.value() && tlsDirectives.get(0).value().isEmpty()) {
      problems.add("source-tls needs source-tls-ca-cert-file");
    }
    return problems;
  }

  /** Loads renewed certificates. It looks at files, so I/O threads must not call it. */
  public void refreshTls() {
    if (!usesTls.value()) {
      return;
    }
    Map<String, String> values =
        tlsDirectives.stream()
            .collect(
                Collectors.toMap(s -> s.name().substring(PREFIX.length()), TextSetting::value));
    try {
      tlsValues.change(values);
    } catch (Settings.RefusedException e) {
      throw new IllegalArgumentException(PREFIX + e.name() + ": " + e.reason(), e);
    }
    context = tls.clientContext();
  }

  /** Null without TLS. */
  public @Nullable SslContext tls() {
    return context;
  }

  List<String> ports() {
    return Stream.of(port.value(), tlsPort.value())
        .filter(n -> n > 0)
        .map(String::valueOf)
        .toList();
  }

  public List<HostPort> supervisors() {
    return ServerDirectives.parse(sentinels.value());
  }

  String masterName() {
    return master.value();
  }

  public Optional<HostPort> server() {
    return server.value().isEmpty()
        ? Optional.empty()
        : Optional.of(HostPort.parse(server.value()));
  }

  /** The AUTH command for the source's servers; empty if none is needed. */
  public List<String> serverLogin() {
    return login(user, password);
  }

  public List<String> supervisorLogin() {
    return login(sentinelUser, sentinelPassword);
  }

  /** A server before Redis 6 knows no users. */
  private static List<String> login(TextSetting user, TextSetting password) {
    List<String> login = ServerDirectives.login(user, password);
    return login.isEmpty() || !user.value().isEmpty() ? login : List.of("AUTH", login.get(2));
  }
}
