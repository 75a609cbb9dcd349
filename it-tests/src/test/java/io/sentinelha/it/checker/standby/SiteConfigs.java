package io.sentinelha.it.checker.standby;

import io.sentinelha.it.checker.standby.StandbySchedule.SourceTrait;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the configuration files and the profile of a site. */
record SiteConfigs(SiteShape shape, Optional<TestAuthority> certificate, int linkPort) {

  static final String NAME = "orders";
  static final String INCLUDED_FILE = "users.conf";
  static final String RENAMED_UNLINK = "purge";
  static final String SECRET = "secret-of-";

  private static final String PASSWORD = password("default");

  static String password(String user) {
    return SECRET + user;
  }

  static String applicationRules(String user) {
    return "on >" + password(user) + " ~* &* +@all -@admin";
  }

  static String linkRules(String password) {
    return "on >" + password + " &* +@all";
  }

  void writeNode(SiteProcess node, SiteProcess master) throws IOException {
    String users =
        "user %s %s\nuser link %s\n"
            .formatted(
                shape.applicationUser(),
                applicationRules(shape.applicationUser()),
                linkRules(password("link")));
    if (shape.has(SourceTrait.INCLUDED_USERS)) {
      users = "include " + Files.writeString(node.home.resolve(INCLUDED_FILE), users) + "\n";
    }
    String trait =
        switch (shape.trait()) {
          case MORE_DATABASES -> "databases 32\n";
          case RENAMED_UNLINK -> "rename-command UNLINK " + RENAMED_UNLINK + "\n";
          case NO_PSYNC -> "rename-command PSYNC \"\"\nrename-command SYNC \"\"\n";
          case NO_CONFIG -> "rename-command CONFIG \"\"\n";
          case SMALL_BUFFERS ->
              "repl-backlog-size 64kb\nclient-output-buffer-limit replica 256kb 0 0\n";
          case WRITABLE_REPLICA -> "replica-read-only no\n";
          case GUARD -> shape.isSentinelHa() ? "" : "min-replicas-to-write 1\n";
          default -> "";
        };
    Files.writeString(
        node.file(),
        listener(node)
            + users
            + trait
            + "masterauth %s\nrepl-diskless-sync-delay 0\n".formatted(PASSWORD)
            + (shape.isAppendOnly() ? "appendonly yes\nsave \"\"\n" : "save 3600 1\n")
            + (node == master ? "" : "replicaof 127.0.0.1 " + master.port + "\n"));
  }

  /** Only a refused connection counts as a failure, so that a loaded machine causes none. */
  void writeSupervisor(SiteProcess supervisor, SiteProcess master) throws IOException {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "monitor %s 127.0.0.1 " + master.port + " " + (shape.supervisors() / 2 + 1),
                "auth-pass %s " + PASSWORD,
                "down-after-milliseconds %s 60000",
                "failover-timeout %s 10000"));
    if (shape.isSentinelHa()) {
      settings.add("connection-refused-down-after-milliseconds %s 300");
      settings.add("standby-link %s 127.0.0.1:" + linkPort);
      if (shape.has(SourceTrait.GUARD)) {
        settings.add("write-safety %s guarded");
      }
    }
    StringBuilder text = new StringBuilder(listener(supervisor));
    settings.forEach(line -> text.append("sentinel " + line.replace("%s", NAME) + "\n"));
    Files.writeString(supervisor.file(), text);
  }

  void writeProxy(SiteProcess proxy, List<Integer> supervisors, String source) throws IOException {
    Files.writeString(
        proxy.file(),
        """
        bind 127.0.0.1
        port %d
        master %s
        sentinels %s
        sentinel-pass %s
        masterauth %s
        server-timeout 60000
        standby-port %d
        source-forward yes
        """
                .formatted(proxy.port, NAME, addresses(supervisors), PASSWORD, PASSWORD, linkPort)
            + source);
  }

  /**
   * The directives with which another site's link reaches a server or the Sentinels of this one.
   */
  String asSource(List<Integer> ports, boolean isServer) {
    String address =
        isServer
            ? "source-server " + addresses(ports) + "\n"
            : "source-sentinels %s\nsource-master %s\nsource-sentinel-pass %s\n"
                .formatted(addresses(ports), NAME, PASSWORD);
    return address
        + "source-user link\nsource-pass %s\n".formatted(password("link"))
        + (certificate.isPresent() ? "source-tls yes\n" : "")
        + tlsFiles("source-tls-ca-cert-file", "source-tls-cert-file", "source-tls-key-file");
  }

  void writeProfile(Path file, List<Integer> ports) throws IOException {
    Files.writeString(
        file,
        "supervisors %s\npassword %s\nserver-password %s\n"
                .formatted(addresses(ports), PASSWORD, PASSWORD)
            + tlsFiles("cacert", "cert", "key"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private String listener(SiteProcess process) {
    return "bind 127.0.0.1\nrequirepass %s\n%s %d\n"
            .formatted(
                PASSWORD,
                certificate.isPresent() ? "port 0\ntls-replication yes\ntls-port" : "port",
                process.port)
        + tlsFiles("tls-ca-cert-file", "tls-cert-file", "tls-key-file");
  }

  private String tlsFiles(String authority, String own, String key) {
    return certificate
        .map(files ->
            "%s %s\n%s %s\n%s %s\n"
                .formatted(
                    authority,
                    files.certificateFile(),
                    own,
                    files.certificateFile(),
                    key,
                    files.keyFile()))
        .orElse("");
  }

  private static String addresses(List<Integer> ports) {
    return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
  }
}
