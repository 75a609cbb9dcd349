package io.sentinelha.resp.net;

import io.netty.handler.ssl.SslContext;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.CommandRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code tls-*} directives and the TLS contexts for new connections. A context is rebuilt when
 * a directive or a file changes.
 */
public final class TlsSettings {

  private static final Logger log = LoggerFactory.getLogger(TlsSettings.class);

  /** Intervals in ticks of 100 ms: files are checked every 10 s, and expiry dates daily. */
  private static final int RELOAD_TICKS = 100;

  private static final int EXPIRY_WARNING_TICKS = 864_000;

  final LongSetting port = LongSetting.of("tls-port", 0, 0, 65535);
  private final TextSetting userField =
      TextSetting.oneOf("tls-auth-clients-user", "off", "CN", "URI", "off");
  private final List<Setting> settings =
      List.of(
          TextSetting.of("tls-cert-file", ""),
          TextSetting.of("tls-key-file", ""),
          TextSetting.of("tls-key-file-pass", "").secret(),
          TextSetting.of("tls-client-cert-file", ""),
          TextSetting.of("tls-client-key-file", ""),
          TextSetting.of("tls-client-key-file-pass", "").secret(),
          TextSetting.of("tls-ca-cert-file", ""),
          TextSetting.of("tls-ca-cert-dir", ""),
          TextSetting.oneOf("tls-auth-clients", "yes", "no", "yes", "optional"),
          TextSetting.of("tls-ciphers", ""),
          TextSetting.of("tls-ciphersuites", ""),
          TextSetting.phrase("tls-protocols", "", String::trim),
          TextSetting.phrase("tls-groups", "", String::trim),
          TextSetting.phrase(
              "tls-expected-peer-name", "", names -> String.join(" ", PeerNames.parse(names))),
          TextSetting.of("tls-dh-params-file", ""),
          new BoolSetting("tls-session-caching", true),
          LongSetting.of(
              "tls-session-cache-size", TlsFiles.SESSION_CACHE_SIZE, 0, Integer.MAX_VALUE),
          LongSetting.of(
              "tls-session-cache-timeout", TlsFiles.SESSION_SECONDS, 0, Integer.MAX_VALUE));
  private final AtomicBoolean serverNeedsJdk = new AtomicBoolean();
  private volatile boolean verifiesHostnames;
  private volatile @Nullable SslContext context;
  private List<Long> state = List.of();
  private long ticks;
  private Supplier<Optional<Setting>> directory = Optional::empty;

  private @Nullable SslContext clientContext;

  /** The directives and the state of the files when {@link #clientContext} was last built. */
  private List<Object> clientSource = List.of();

  TlsSettings() {}

  void register(CommandRegistry registry) {
    directory = () -> Optional.ofNullable(registry.server().settings().find("dir"));
    registry.setting(port.fixed());
    registry.setting(userField);
    settings.forEach(setting -> registry.setting(setting).onChange(this::changed));
    registry.beforeStart(() -> start(port.value() != 0));
    registry.cron(this::reloadIfChanged);
  }

  /** Declares the directives except {@code tls-port}, for a process without a command server. */
  public static TlsSettings declare(Settings into) {
    TlsSettings tls = new TlsSettings();
    tls.settings.forEach(into::add);
    return tls;
  }

  /** Loads the certificates if a port uses TLS. Throws if they are unusable. */
  public void start(boolean listens) {
    state = files().state(); // Before reading, in case a file is replaced meanwhile.
    if (listens) {
      context = files().server();
    }
    warn();
  }

  /** A snapshot of the directives. */
  public TlsFiles files() {
    Map<String, String> values = new LinkedHashMap<>();
    settings.forEach(setting -> values.put(setting.name(), resolved(setting)));
    values.put(TlsFiles.VERIFY_HOSTNAMES, verifiesHostnames ? "yes" : "no");
    return new TlsFiles(values, serverNeedsJdk);
  }

  /**
   * As in Redis, a path is relative to {@code dir}. The working directory is the fallback, because
   * earlier releases looked only there.
   */
  private String resolved(Setting setting) {
    String value = setting.get();
    boolean isPath = setting.name().endsWith("-file") || setting.name().endsWith("-dir");
    if (!isPath || value.isEmpty()) {
      return value;
    }
    return directory
        .get()
        .map(dir -> Path.of(dir.get()).resolve(value))
        .filter(Files::exists)
        .map(Path::toString)
        .orElse(value);
  }

  /** Sets whether the certificate on a new outgoing connection must name the host dialled. */
  public void verifyHostnames(boolean verifies) {
    verifiesHostnames = verifies;
  }

  /** The ACL users that the client's certificate names under {@code tls-auth-clients-user}. */
  List<String> certifiedUsers(SSLSession session) {
    try {
      X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
      return CertificateNames.users(certificate, userField.value());
    } catch (SSLPeerUnverifiedException e) {
      return List.of(); // The certificate is optional.
    }
  }

  /** Rebuilds the server context, if there is one. Throws if the new value is unusable. */
  private void changed() {
    if (context != null) {
      List<Long> now = files().state();
      context = files().server();
      state = now;
    }
  }

  /** Reloads changed certificates for new connections, and repeats expiry warnings. */
  public void reloadIfChanged() {
    ticks++;
    if (ticks % EXPIRY_WARNING_TICKS == 0) {
      warn();
    }
    if (context == null || ticks % RELOAD_TICKS != 0) {
      return;
    }
    List<Long> before = state;
    state = files().state();
    if (!state.equals(before)) {
      try {
        context = files().server();
        log.info("reloaded the TLS certificates for new connections");
        warn();
      } catch (IllegalArgumentException e) {
        log.warn("cannot reload the TLS certificates, keeping the old ones: {}", e.getMessage());
      }
    }
  }

  private void warn() {
    files().warnings(Instant.now()).forEach(log::warn);
  }

  /** The context for a new incoming connection. */
  public SslContext context() {
    SslContext current = context;
    if (current == null) {
      throw new IllegalStateException("no TLS context: tls-port is not set");
    }
    return current;
  }

  /**
   * The context for a new outgoing connection. It is rebuilt only when the directives or their
   * files change, because reconnecting to a dead node must be cheap. While the files are unusable,
   * for example when only one of two has been replaced, the old context stays in use.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public synchronized SslContext clientContext() {
    TlsFiles files = files();
    List<Object> source = List.of(files.values(), files.state());
    SslContext current = clientContext;
    if (current == null || !source.equals(clientSource)) {
      try {
        current = files.client();
      } catch (IllegalArgumentException e) {
        if (current == null) {
          throw e;
        }
        log.warn(
            "cannot reload the TLS client certificates, keeping the old ones: {}", e.getMessage());
      }
      clientContext = current;
      clientSource = source;
    }
    return current;
  }
}
