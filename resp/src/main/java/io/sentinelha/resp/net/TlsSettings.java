package io.sentinelha.resp.net;

import io.netty.handler.ssl.SslContext;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Registry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directives about TLS, and the context they make: for new connections, also when a directive
 * or a file has changed.
 */
public final class TlsSettings {

  private static final Logger log = LoggerFactory.getLogger(TlsSettings.class);

  /** In tenths of a second: how often files are looked at, and dates. */
  private static final int LOOK = 100;

  private static final int WARN = 864_000;

  final LongSetting port = LongSetting.of("tls-port", 0, 0, 65535);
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
          TextSetting.phrase("tls-protocols", "", String::trim));
  private volatile @Nullable SslContext context;
  private List<Long> state = List.of();
  private long ticks;

  private @Nullable SslContext clientContext;

  /** The directives and the state of the files when {@link #clientContext} was last built. */
  private List<Object> clientSource = List.of();

  TlsSettings() {}

  void register(Registry registry) {
    registry.setting(port.fixed());
    settings.forEach(setting -> registry.setting(setting).onChange(this::changed));
    registry.beforeStart(
        () -> {
          state = files().state(); // First: a file may be replaced while they are read.
          if (port.value() != 0) {
            context = files().server();
          }
          warn();
        });
    registry.cron(this::look);
  }

  /** What the directives name at this moment. */
  public TlsFiles files() {
    Map<String, String> values = new LinkedHashMap<>();
    settings.forEach(setting -> values.put(setting.name(), setting.get()));
    return new TlsFiles(values);
  }

  /** Takes a change over if there is a context already; one that cannot be used is refused. */
  private void changed() {
    if (context != null) {
      List<Long> now = files().state();
      context = files().server();
      state = now;
    }
  }

  /** Certificates are replaced while the server runs: new connections get the new ones. */
  private void look() {
    ticks++;
    if (ticks % WARN == 0) {
      warn();
    }
    if (context == null || ticks % LOOK != 0) {
      return;
    }
    List<Long> before = state;
    state = files().state();
    if (!state.equals(before)) {
      try {
        context = files().server();
        log.info("certificates have changed and are in use for new connections");
        warn();
      } catch (IllegalArgumentException e) {
        log.warn("certificates have changed, and the old ones stay in use: {}", e.getMessage());
      }
    }
  }

  private void warn() {
    files().warnings(Instant.now()).forEach(log::warn);
  }

  /** For a new connection. */
  public SslContext context() {
    SslContext current = context;
    if (current == null) {
      throw new IllegalStateException("no TLS");
    }
    return current;
  }

  /**
   * For a new outgoing connection. The context is built again only when the directives or their
   * files change, because reconnecting to a dead node must be cheap. While the files cannot be
   * used, perhaps because only one of two has been replaced yet, the old context stays.
   *
   * @throws IllegalArgumentException with a sentence for the user
   */
  public synchronized SslContext clientContext() {
    TlsFiles files = files();
    List<Object> source = List.of(settings.stream().map(Setting::get).toList(), files.state());
    SslContext current = clientContext;
    if (current == null || !source.equals(clientSource)) {
      try {
        current = files.client();
      } catch (IllegalArgumentException e) {
        if (current == null) {
          throw e;
        }
        log.warn("the old certificates stay in use for outgoing connections: {}", e.getMessage());
      }
      clientContext = current;
      clientSource = source;
    }
    return current;
  }
}
