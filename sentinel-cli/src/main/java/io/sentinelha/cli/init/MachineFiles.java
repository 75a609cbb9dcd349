package io.sentinelha.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.resp.file.BoundedFiles;
import io.sentinelha.resp.lines.ConfigTokens;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The text of one machine's configuration files and of its installation script. */
record MachineFiles(
    GroupPlan plan, GroupDirectory directory, Host host, Host master, Optional<LiveSettings> live) {

  static final String SCRIPT = "install.sh";
  static final String SUPERVISOR_CONFIG = "sentinel.conf";

  static final String PROXY_CONFIG = "proxy.conf";
  private static final String HOOKS = "hooks.conf";
  static final String HOOK_PROFILE = "hooks.profile";
  static final String OWN_DIRECTORY = "/etc/sentinel-ha";

  /** Each file by its name; the script comes last, and marks the directory as complete. */
  Map<String, String> all() throws IOException, NoSuchAlgorithmException {
    Map<String, String> files = new LinkedHashMap<>();
    files.put(plan.server().configName(), text(server()));
    files.put(SUPERVISOR_CONFIG, text(supervisor()));
    if (plan.proxy()) {
      files.put(PROXY_CONFIG, text(proxy()));
    }
    if (!plan.isBundled()) {
      files.put(HOOKS, marker() + "\n" + hooks());
      files.put(HOOK_PROFILE, text(hookProfile()));
    }
    for (String token : List.of(GroupDirectory.ADMIN_TOKEN, GroupDirectory.VIEW_TOKEN)) {
      files.put(token, directory.secret(token) + "\n");
    }
    files.put(SCRIPT, script(plan.server().toString()));
    return files;
  }

  /** The same for one of the {@link ProxyMachines}. */
  Map<String, String> proxyOnly() throws IOException {
    List<String> lines = new ArrayList<>(List.of("bind " + InitCommand.LOOPBACK + " -::1"));
    if (plan.tls()) {
      lines.addAll(List.of("tls-replication yes", "tls-ca-cert-file " + OWN_DIRECTORY + "/ca.crt"));
    }
    lines.addAll(List.of("metrics-port 9122", "metrics-bind " + plan.metricsBind()));
    lines.addAll(List.of("", "master " + plan.name(), "port " + GroupPlan.PROXY_PORT));
    lines.addAll(proxyLogins());
    Map<String, String> files = new LinkedHashMap<>();
    files.put(PROXY_CONFIG, text(lines));
    files.put(SCRIPT, script("none"));
    return files;
  }

  /** The script recognizes by this line a file that it has installed. */
  private String marker() {
    return "# From sentinel init for %s in group %s (%s)".formatted(host, plan.name(), plan.id());
  }

  private String text(List<String> lines) {
    return marker() + "\n" + String.join("\n", lines) + "\n";
  }

  private List<String> server() throws IOException, NoSuchAlgorithmException {
    List<String> lines = listener(GroupPlan.SERVER_PORT, plan.server().configDirectory());
    lines.addAll(
        List.of(
            "",
            "# The append-only file is loaded with the rights of 'default', even if it is off."));
    lines.addAll(
        live.isPresent()
            ? live.get().serverUsers()
            : users("off ~* &* +@all", user -> user.rulesOnDataNodes(plan.isBundled())));
    lines.addAll(login("masteruser", "masterauth", StandardUser.REPLICATION));
    lines.add("replica-announce-ip " + host);
    if (!host.equals(master)) {
      lines.add("replicaof " + master + " " + GroupPlan.SERVER_PORT);
    }
    if (plan.isBundled()) {
      lines.addAll(
          List.of("", "supervised auto", "appendonly yes", "appendfsync always", "save \"\""));
      lines.addAll(List.of("sync-replicas 1", "sync-requires-term yes"));
    } else {
      lines.add("");
      lines.add("# The stop hook has waited for the replicas. A second wait would delay the save.");
      lines.add("shutdown-timeout 2");
    }
    if (plan.proxiesWait()) {
      lines.addAll(LevelChange.PERSISTENCE);
    } else if (plan.level() == GroupPlan.Level.GUARDED && !lacksAppendOnlyFiles()) {
      lines.add(LevelChange.APPEND_ONLY);
    }
    lines.add("aof-timestamp-enabled yes");
    if (plan.level() == GroupPlan.Level.LINEARIZABLE) {
      lines.add("sync-reads yes");
    }
    if (live.isPresent()) {
      lines.addAll(List.of("", "# As on the running master."));
      lines.addAll(live.get().serverLines());
    }
    return lines;
  }

  /** Whether the group was set up without them. A further machine must not differ. */
  private boolean lacksAppendOnlyFiles() throws IOException {
    for (Host other : plan.hosts()) {
      Path file = directory.machine(other).resolve(plan.server().configName());
      if (Files.exists(file)) {
        return BoundedFiles.text(file).lines().noneMatch(LevelChange.APPEND_ONLY::equals);
      }
    }
    return false;
  }

  private List<String> supervisor() throws IOException, NoSuchAlgorithmException {
    List<String> lines = listener(GroupPlan.SUPERVISOR_PORT, OWN_DIRECTORY);
    lines.add("supervised auto");
    lines.add("sentinel announce-ip " + host);
    if (plan.tls()) {
      lines.add("sentinel tls-verify-hostnames yes");
    }
    if (host.isName()) {
      lines.addAll(List.of("sentinel resolve-hostnames yes", "sentinel announce-hostnames yes"));
    }
    lines.add("");
    lines.addAll(
        live.isPresent()
            ? live.get().supervisorUsers()
            : users("off", StandardUser::rulesOnSupervisors));
    lines.addAll(login("sentinel sentinel-user", "sentinel sentinel-pass", StandardUser.PEER));

    lines.addAll(List.of("", "metrics-port 9121", "metrics-bind " + plan.metricsBind()));
    lines.add("metrics-token-file " + OWN_DIRECTORY + "/" + GroupDirectory.ADMIN_TOKEN);
    lines.add("metrics-view-token-file " + OWN_DIRECTORY + "/" + GroupDirectory.VIEW_TOKEN);
    if (plan.tls() && !plan.metricsBind().equals(InitCommand.LOOPBACK)) {
      lines.add("metrics-tls yes");
    }

    lines.add("");
    lines.add(
        setting("monitor")
            + " "
            + master
            + " "
            + GroupPlan.SERVER_PORT
            + " "
            + present("quorum", Integer.toString(plan.quorum())));
    lines.addAll(login(setting("auth-user"), setting("auth-pass"), StandardUser.SUPERVISOR));
    lines.add(
        setting("down-after-milliseconds") + " " + present("down-after-milliseconds", "5000"));
    lines.add(setting("connection-refused-down-after-milliseconds") + " 300");
    lines.add(setting("failover-timeout") + " " + present("failover-timeout", "60000"));
    String accepted = present(AcceptedDifferences.OPTION, "");
    if (!accepted.isEmpty()) {
      lines.add(setting(AcceptedDifferences.OPTION) + " " + quote(accepted));
    }
    lines.add(setting("write-safety") + " " + present("write-safety", plan.level().toString()));
    if (plan.confirmations() > 1) {
      lines.add(setting("min-replicas-to-write") + " " + plan.confirmations());
      lines.add(setting("min-replicas-max-lag") + " 3");
    }
    if (directory.hasLink()) {
      lines.add(setting("standby-link") + " " + GroupPlan.LINK_ADDRESS);
    }
    HelloSecret hellos = new HelloSecret(directory);
    if (hellos.exists()) {
      lines.add("");
      lines.addAll(hellos.lines());
    }
    return lines;
  }

  private String setting(String name) {
    return "sentinel " + name + " " + plan.name();
  }

  /** The value of the running supervisors, if they were asked. */
  private String present(String name, String initial) {
    return live.map(group -> group.supervisorSettings().get(name)).orElse(initial);
  }

  private List<String> proxy() throws IOException {
    List<String> lines = new ArrayList<>(List.of("bind * -::*", "announce-ip " + host));
    lines.addAll(tls(OWN_DIRECTORY));
    lines.addAll(List.of("metrics-port 9122", "metrics-bind " + plan.metricsBind()));
    if (plan.plainProxy()) {
      lines.add("plain-bind " + InitCommand.LOOPBACK + " -::1");
    }
    lines.addAll(List.of("", "master " + plan.name()));
    lines.addAll(
        plan.plainProxy()
            ? List.of("port " + GroupPlan.PLAIN_PROXY_PORT, "tls-port " + GroupPlan.PROXY_PORT)
            : ports(GroupPlan.PROXY_PORT));
    lines.addAll(proxyLogins());
    return lines;
  }

  private List<String> proxyLogins() throws IOException {
    List<String> lines = new ArrayList<>(List.of("sentinels " + plan.supervisors()));
    lines.addAll(login("sentinel-user", "sentinel-pass", StandardUser.PROXY));
    lines.addAll(login("masteruser", "masterauth", StandardUser.PROXY));
    return lines;
  }

  /** The systemd drop-in for a Redis or Valkey server. */
  private String hooks() throws IOException {
    String arguments =
        "--master=%s --node \"%s\" --profile %s/%s"
            .formatted(
                plan.name(), host.withPort(GroupPlan.SERVER_PORT), OWN_DIRECTORY, HOOK_PROFILE);
    return resource(HOOKS)
        .replace("{ARGUMENTS}", arguments)
        .replace("{SERVER}", plan.server().toString())
        .replace("{CONFIG}", plan.server().configDirectory() + "/" + plan.server().configName());
  }

  private List<String> hookProfile() throws IOException {
    List<String> lines = new ArrayList<>(List.of("supervisors " + plan.supervisors()));
    lines.addAll(login("user", "password", StandardUser.NODE));
    if (plan.tls()) {
      lines.add("cacert ca.crt");
    }
    return lines;
  }

  private List<String> listener(int port, String certificates) {
    List<String> lines = new ArrayList<>(List.of("bind * -::*"));
    lines.addAll(ports(port));
    lines.addAll(tls(certificates));
    return lines;
  }

  private List<String> ports(int port) {
    return plan.tls() ? List.of("port 0", "tls-port " + port) : List.of("port " + port);
  }

  private List<String> tls(String certificates) {
    return plan.tls()
        ? List.of(
            "tls-replication yes",
            "tls-auth-clients no",
            "tls-cert-file " + certificates + "/node.crt",
            "tls-key-file " + certificates + "/node.key",
            "tls-ca-cert-file " + certificates + "/ca.crt")
        : List.of();
  }

  /** With hashes, so that no machine has the passwords of operators and applications. */
  private List<String> users(String unusedDefault, Function<StandardUser, String> rules)
      throws IOException, NoSuchAlgorithmException {
    List<String> lines = new ArrayList<>();
    if (!directory.hasDefaultUser()) {
      lines.add("user default " + unusedDefault);
    }
    for (StandardUser user : directory.users()) {
      if (!rules.apply(user).isEmpty()) {
        byte[] password = directory.secret(user.userName()).getBytes(UTF_8);
        String hash =
            HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
        lines.add("user " + user.userName() + " on #" + hash + " " + rules.apply(user));
      }
    }
    return lines;
  }

  private List<String> login(String userDirective, String passwordDirective, StandardUser user)
      throws IOException {
    return List.of(
        userDirective + " " + user.userName(),
        passwordDirective + " " + quote(directory.secret(user.userName())));
  }

  /** Quotes a password for a file that is then encoded as UTF-8. */
  static String quote(String password) {
    return ConfigTokens.toAnyText(ConfigTokens.quote(ConfigTokens.toBytes(password)));
  }

  private String script(String server) throws IOException {
    String settings =
        "marker='%s'\nserver=%s\nis_master=%s".formatted(marker(), server, host.equals(master));
    return resource(SCRIPT).replace("# SETTINGS", settings);
  }

  /** This release's script, with the settings of an earlier one. */
  static String updatedScript(String earlier) throws IOException {
    String settings =
        earlier
            .lines()
            .filter(line -> line.matches("(marker|server|is_master)=.*"))
            .collect(Collectors.joining("\n"));
    return resource(SCRIPT).replace("# SETTINGS", settings);
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = requireNonNull(MachineFiles.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
