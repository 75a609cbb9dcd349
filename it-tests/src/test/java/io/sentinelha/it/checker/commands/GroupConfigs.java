package io.sentinelha.it.checker.commands;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.GroupShape.PersistenceStyle;
import io.sentinelha.it.checker.commands.Surroundings.ProxyStyle;
import io.sentinelha.it.checker.commands.Surroundings.TlsStyle;
import io.sentinelha.resp.lines.ConfigTokens;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The text of a run's configuration files.
 *
 * @param ports by the name of the process
 * @param init the files of one machine from {@code sentinel init}, if the shape needs them
 */
record GroupConfigs(
    GroupShape shape,
    Map<String, Integer> ports,
    Optional<InitFiles> init,
    Optional<GroupCertificates> tls) {

  static final String MAIN_FILE = "main.conf";
  static final String INCLUDED_FILE = "included.conf";

  private static final String ALL_RIGHTS = "~* &* +@all";

  record InitFiles(String server, String supervisor) {}

  /** The files of a data node, by name. */
  Map<String, String> node(String name, Path directory) {
    Map<String, String> files = new HashMap<>();
    String include = "include " + directory.resolve(INCLUDED_FILE) + "\n";
    String main = replication(name) + persistence(name) + guarantee(name);
    if (shape.logins() == LoginStyle.ACL_FILE) {
      files.put("users.acl", nodeUsers());
      main += "aclfile " + directory.resolve("users.acl") + "\n";
    } else if (shape.peculiarity() != Peculiarity.INCLUDED_USERS) {
      main += nodeUsers();
    }
    switch (shape.peculiarity()) {
      case NONE -> {}
      case LEADING_INCLUDE -> {
        files.put(INCLUDED_FILE, "maxmemory 300mb\ntimeout 900\nslowlog-max-len 256\n");
        main = include + main;
      }
      case INCLUDED_USERS -> {
        files.put(INCLUDED_FILE, nodeUsers());
        main = include + main;
      }
      case TRAILING_INCLUDE -> {
        files.put(INCLUDED_FILE, "maxmemory 300mb\n");
        main += "maxmemory 250mb\n" + include;
      }
      case RENAMED_CONFIG -> main += "rename-command CONFIG " + shape.configCommand() + "\n";
      case REPLICA_WITHOUT_FLUSHALL ->
          main += name.equals("node1") ? "rename-command FLUSHALL \"\"\n" : "";
      case IDLE_TIMEOUT -> main += "timeout 2\n";
      case LARGE_KEY ->
          main += "repl-backlog-size 1mb\nclient-output-buffer-limit replica 2mb 0 0\n";
    }
    files.put(MAIN_FILE, listener(name, directory) + main);
    return files;
  }

  private String listener(String name, Path directory) {
    return listener(name) + "dir " + directory + "\n";
  }

  private String listener(String name) {
    if (tls.isEmpty()) {
      return "bind 127.0.0.1\nport %d\n".formatted(ports.get(name));
    }
    return """
    bind 127.0.0.1
    port 0
    tls-port %d
    tls-replication yes
    tls-auth-clients %s
    tls-ca-cert-file %s
    tls-cert-file %s
    tls-key-file %s
    """
        .formatted(
            ports.get(name),
            isMutual() ? "yes" : "no",
            tls.get().authority().certificateFile(),
            tls.get().node().certificateFile(),
            tls.get().node().keyFile());
  }

  private boolean isMutual() {
    return shape.surroundings().tls() == TlsStyle.MUTUAL;
  }

  private String guarantee(String name) {
    if (!shape.surroundings().isLossless() || name.equals(GroupShape.SECOND_MASTER)) {
      return "";
    }
    return "appendfsync always\n"
        + (shape.isBundled() ? "sync-replicas 1\nsync-requires-term yes\n" : "");
  }

  /** The arguments say where the proxy logs in with its new password. */
  String proxy(boolean isNewAtNodes, boolean isNewAtSupervisors) {
    String user = shape.proxyUser();
    String changed = ConfigTokens.quote(TestPassword.NEW.of(user));
    String text =
        listener(GroupShape.PROXY)
            + "master %s\nsentinels %s\n".formatted(GroupShape.MASTER, supervisorAddresses());
    if (shape.logins() != LoginStyle.OPEN || isNewAtNodes) {
      text += "masteruser %s\nmasterauth %s\n".formatted(user, isNewAtNodes ? changed : old(user));
    }
    if (shape.logins() != LoginStyle.OPEN) {
      String first = shape.logins().hasNamedUsers() ? old(user) : supervisorPassword();
      text +=
          "sentinel-user %s\nsentinel-pass %s\n"
              .formatted(user, isNewAtSupervisors ? changed : first);
    }
    return text + (shape.surroundings().proxy() == ProxyStyle.WAITING ? "wait-replicas 1\n" : "");
  }

  private String replication(String name) {
    String lines = "repl-diskless-sync-delay 0\n";
    if (shape.nodes().indexOf(name) > 0) {
      lines += "replicaof 127.0.0.1 %d\n".formatted(ports.get("node0"));
    }
    // The older servers could not replicate from an upgraded one.
    if (name.equals("node1")
        && (shape.hasBackupReplica() || shape.servers().get(0) != shape.servers().get(1))) {
      lines += "replica-priority 0\n";
    }
    if (shape.logins().hasNamedUsers()) {
      return lines + "masteruser replication\nmasterauth %s\n".formatted(old("replication"));
    }
    return shape.logins() == LoginStyle.OPEN
        ? lines
        : lines + "requirepass %s\nmasterauth %1$s\n".formatted(old("default"));
  }

  /** No save point is reached during a run. */
  private String persistence(String name) {
    String appendOnly =
        shape.persistence() == PersistenceStyle.APPEND_ONLY ? "appendonly yes\n" : "";
    if (name.equals("node1") && shape.hasBackupReplica()) {
      return appendOnly + "save 1800 1\nreplica-read-only no\n";
    }
    return appendOnly
        + (shape.persistence() == PersistenceStyle.SNAPSHOTS ? "save 3600 1\n" : "save \"\"\n");
  }

  private String nodeUsers() {
    String own =
        user(TestPassword.CHECKER, ALL_RIGHTS)
            + user(TestPassword.LIMITED_USER, "~cart:* &* +@all");
    if (init.isPresent()) {
      return own + linesOfInit(init.get().server(), "user .*");
    }
    own += user("app", ALL_RIGHTS + " -@admin");
    if (!shape.logins().hasNamedUsers()) {
      return own;
    }
    return own
        + "user default off %s\n".formatted(ALL_RIGHTS)
        + user("admin", ALL_RIGHTS)
        + user("supervisor", ALL_RIGHTS)
        + user(GroupShape.PROXY, StandardUser.PROXY.rulesOnDataNodes(false))
        + user("replication", "+psync +sync +replconf +ping");
  }

  /** Only a refused connection counts as a failure, so that a loaded machine causes none. */
  String supervisor(String name, Path directory) {
    StringBuilder text = new StringBuilder(listener(name, directory) + supervisorUsers());
    for (String master : shape.masters()) {
      List<String> settings = new ArrayList<>();
      int port = Objects.requireNonNull(ports.get(shape.nodesOf(master).get(0)));
      settings.add("monitor %s 127.0.0.1 " + port + " " + shape.quorum());
      settings.add("down-after-milliseconds %s 60000");
      settings.add("connection-refused-down-after-milliseconds %s 300");
      settings.add("failover-timeout %s 10000");
      if (shape.logins().hasNamedUsers()) {
        settings.add("auth-user %s supervisor");
        settings.add("auth-pass %s " + old("supervisor"));
      } else if (shape.logins() != LoginStyle.OPEN) {
        settings.add("auth-pass %s " + old("default"));
      }
      if (shape.peculiarity() == Peculiarity.RENAMED_CONFIG) {
        settings.add("rename-command %s CONFIG " + shape.configCommand());
      }
      settings.forEach(line -> text.append("sentinel " + line.replace("%s", master) + "\n"));
    }
    tls.ifPresent(files -> text.append("sentinel tls-verify-hostnames yes\n"));
    return text + writeSafety();
  }

  private String writeSafety() {
    if (!shape.surroundings().isLossless()) {
      return init.map(files -> linesOfInit(files.supervisor(), "sentinel write-safety .*"))
          .orElse("");
    }
    String level = shape.surroundings().guarantee().name().toLowerCase(Locale.ROOT);
    String line = "sentinel write-safety %s %s\n".formatted(GroupShape.MASTER, level);
    if (!shape.startsWithoutRoles()) {
      return line;
    }
    return shape.nodes().stream()
        .skip(1)
        .map(node ->
            "sentinel known-replica %s 127.0.0.1 %d\n"
                .formatted(GroupShape.MASTER, ports.get(node)))
        .collect(Collectors.joining("", line, ""));
  }

  private String supervisorUsers() {
    String peer = "sentinel sentinel-user %s\nsentinel sentinel-pass %s\n";
    return user(TestPassword.CHECKER, "&* +@all")
        + switch (shape.logins()) {
          case OPEN -> "";
          case REQUIREPASS, TWO_REQUIREPASSES -> "requirepass " + supervisorPassword() + "\n";
          case USER_LINES, ACL_FILE ->
              "user default off\n"
                  + user("admin", "&* +@all")
                  + user(GroupShape.PROXY, StandardUser.PROXY.rulesOnSupervisors())
                  + user("app", "&* +ping +subscribe +sentinel|get-master-addr-by-name")
                  + peer.formatted("admin", old("admin"));
          case INIT ->
              linesOfInit(init.orElseThrow().supervisor(), "user .*")
                  + peer.formatted("peer", old("peer"));
        };
  }

  private String supervisorPassword() {
    return shape.logins() == LoginStyle.TWO_REQUIREPASSES
        ? TestPassword.LOOKUP.of("default")
        : old("default");
  }

  private String supervisorAddresses() {
    return shape.supervisorNames().stream()
        .map(name -> "127.0.0.1:" + ports.get(name))
        .collect(Collectors.joining(","));
  }

  String profile() {
    String supervisors =
        "supervisors %s\n".formatted(supervisorAddresses())
            + (tls.isPresent() ? "cacert ca.crt\n" : "")
            + (isMutual() ? "cert node.crt\nkey node.key\n" : "");
    if (shape.logins().hasNamedUsers()) {
      return supervisors
          + "user admin\npassword %s\nserver-user admin\nserver-password %1$s\n"
              .formatted(old("admin"));
    }
    return shape.logins() == LoginStyle.OPEN
        ? supervisors
        : supervisors
            + "password %s\nserver-password %s\n".formatted(supervisorPassword(), old("default"));
  }

  /** Replaces the random passwords by those that the check knows. */
  private static String linesOfInit(String file, String pattern) {
    return file.lines()
        .filter(line -> line.matches(pattern))
        .map(line -> line.replaceAll("#\\p{XDigit}{64}", ">" + old(line.split(" ")[1])) + "\n")
        .collect(Collectors.joining());
  }

  private static String user(String name, String rights) {
    return "user %s on >%s %s\n".formatted(name, old(name), rights);
  }

  private static String old(String user) {
    return TestPassword.OLD.of(user);
  }
}
