package io.sentinelha.core.config;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.resp.net.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The process-level settings of a supervisor: listeners, clients, logging, TLS and users. Defaults
 * are those of Redis in Sentinel mode.
 *
 * @param requirePass the password for clients, also used for peers unless {@code sentinel-pass} is
 *     set
 * @param cluster the membership settings; if empty, peers are discovered as in Redis Sentinel
 * @param podLabels how to label the master's Kubernetes pod; empty if disabled
 */
public record ServerSettings(
    Listen listen,
    Clients clients,
    Logging logging,
    Daemon daemon,
    Metrics metrics,
    Optional<String> requirePass,
    Users users,
    Tls tls,
    Optional<ClusterSettings> cluster,
    Optional<PodLabels> podLabels) {

  /** Omits the password, because the text may be logged. */
  @Override
  public String toString() {
    return "ServerSettings["
        + List.of(listen, clients, logging, daemon, metrics)
        + ", requirePass="
        + (requirePass.isPresent() ? "set" : "none")
        + "]";
  }

  /**
   * The ACL users.
   *
   * @param rules the rules of each {@code user} line, by user name
   * @param file the {@code aclfile}, relative to {@link Daemon#directory}
   * @param allChannels whether new users may access all channels by default
   */
  public record Users(Map<String, List<String>> rules, Optional<String> file, boolean allChannels) {

    public Users {
      rules = Collections.unmodifiableMap(new LinkedHashMap<>(rules));
    }

    /** Omits the rules, which contain password hashes. */
    @Override
    public String toString() {
      return "Users[" + rules.keySet() + ", file=" + file + "]";
    }
  }

  /**
   * The TLS settings.
   *
   * @param port the TLS port for clients; 0 if disabled
   * @param onLinks whether connections to data nodes and peers use TLS
   * @param directives the other explicit {@code tls-*} directives, with absolute paths
   */
  public record Tls(int port, boolean onLinks, Map<String, String> directives) {

    public Tls {
      directives = Map.copyOf(directives);
    }

    /** Whether TLS is used at all. If not, the other directives are ignored. */
    public boolean isOn() {
      return port != 0 || onLinks;
    }

    /** Whether outgoing connections use TLS without checking the name in the certificate. */
    public boolean acceptsAnyName() {
      return onLinks
          && !directives.containsKey(TlsFiles.VERIFY_HOSTNAMES)
          && !directives.containsKey("tls-expected-peer-name");
    }

    /** Omits the values, which may be passwords. */
    @Override
    public String toString() {
      return "Tls[port=" + port + ", onLinks=" + onLinks + ", " + directives.keySet() + "]";
    }
  }

  /** The port announced to peers: the TLS port if outgoing connections use TLS. */
  public int announcedPort() {
    return tls.onLinks() && tls.port() != 0 ? tls.port() : listen.port();
  }

  /** Whether no listener is configured, in which case the supervisor refuses to start. */
  public boolean isNowhere() {
    return listen.isNowhere() && tls.port() == 0;
  }

  /**
   * The plain-text listeners.
   *
   * @param port 0 disables TCP
   * @param bind addresses or host names; a leading dash marks one as optional; {@code *} and {@code
   *     -::*} mean all; an empty list disables TCP
   * @param sourceAddress the local address of outgoing connections; empty lets the system choose
   * @param unixSocket relative to {@link Daemon#directory}
   * @param unixSocketMode permission bits; 0 leaves them to the umask
   * @param unixSocketGroup the group that owns the socket; empty for the default
   */
  public record Listen(
      int port,
      List<String> bind,
      Optional<String> sourceAddress,
      int backlog,
      Optional<String> unixSocket,
      int unixSocketMode,
      String unixSocketGroup) {

    /** The error message for {@link #isNowhere}. */
    public static final String NOWHERE =
        "configured to listen nowhere: set port and bind, or unixsocket";

    public Listen {
      bind = List.copyOf(bind);
    }

    public boolean isTcp() {
      return port != 0 && !bind.isEmpty();
    }

    /** Whether neither TCP nor a Unix socket is configured. */
    public boolean isNowhere() {
      return !isTcp() && unixSocket.isEmpty();
    }
  }

  /**
   * Limits and options for client connections.
   *
   * @param protectedMode whether only local clients are served while no password is set
   * @param trustsNetwork whether the file says {@code protected-mode no}, which is not the default
   * @param most {@code maxclients}
   * @param idleTimeout zero to never disconnect idle clients
   * @param keepalive the TCP keepalive interval; zero to disable
   * @param renamedCommands new names by upper-case original name; an empty name disables the
   *     command
   * @param aclLogLength the number of entries that {@code ACL LOG} keeps
   */
  public record Clients(
      boolean protectedMode,
      boolean trustsNetwork,
      long most,
      Duration idleTimeout,
      Duration keepalive,
      Map<ClientClass, OutputLimit> outputLimits,
      Map<String, String> renamedCommands,
      long aclLogLength) {

    public Clients {
      outputLimits = Map.copyOf(outputLimits);
      renamedCommands = Map.copyOf(renamedCommands);
    }
  }

  /** The client classes of {@code client-output-buffer-limit}. */
  public enum ClientClass {
    NORMAL,
    REPLICA,
    PUBSUB
  }

  /**
   * The output buffer sizes at which a slow client is disconnected.
   *
   * @param hardBytes disconnect immediately above this size; 0 for no limit
   * @param softBytes disconnect after {@code softTime} above this size; 0 for no limit
   */
  public record OutputLimit(long hardBytes, long softBytes, Duration softTime) {}

  /**
   * The log settings.
   *
   * @param file relative to {@link Daemon#directory}; empty for standard output
   * @param syslogFacility {@code user} or {@code local0} to {@code local7}
   */
  public record Logging(
      LogLevel level,
      String file,
      boolean syslog,
      String syslogIdent,
      String syslogFacility,
      LogFormat format,
      LogTimestampFormat timestampFormat) {}

  /** The values of Valkey's {@code log-format}. */
  public enum LogFormat {
    LEGACY,
    LOGFMT,
    JSON
  }

  /** The values of Valkey's {@code log-timestamp-format}. */
  public enum LogTimestampFormat {
    LEGACY,
    ISO8601,
    MILLISECONDS
  }

  /** The values of {@code loglevel}, most verbose first. */
  public enum LogLevel {
    DEBUG,
    VERBOSE,
    NOTICE,
    WARNING,
    NOTHING
  }

  /**
   * Process management settings.
   *
   * @param directory the absolute base of relative paths in other settings
   * @param pidFile empty for none
   * @param onSigint the shutdown options for SIGINT; empty for the default
   * @param onSigterm the shutdown options for SIGTERM; empty for the default
   */
  public record Daemon(
      Path directory,
      boolean daemonize,
      String pidFile,
      Supervision supervised,
      Duration shutdownTimeout,
      Set<ShutdownFlag> onSigint,
      Set<ShutdownFlag> onSigterm) {

    public Daemon {
      onSigint = Set.copyOf(onSigint);
      onSigterm = Set.copyOf(onSigterm);
    }
  }

  /** The service manager to notify when the process is ready. */
  public enum Supervision {
    NO,
    UPSTART,
    SYSTEMD,
    /** Detected from the environment. */
    AUTO
  }

  /** The options of {@code SHUTDOWN}. */
  public enum ShutdownFlag {
    SAVE,
    NOSAVE,
    NOW,
    FORCE
  }

  /**
   * The HTTP listener for metrics, probes and status.
   *
   * @param port 0 if disabled
   * @param bind an IP address
   * @param tokenFile contains the token for administrative requests; empty disables them
   * @param tls whether to use HTTPS with the certificates of {@code tls-port}
   * @param viewTokenFile contains a token that allows only reads
   */
  public record Metrics(
      int port, String bind, Optional<Path> tokenFile, boolean tls, Optional<Path> viewTokenFile) {}
}
