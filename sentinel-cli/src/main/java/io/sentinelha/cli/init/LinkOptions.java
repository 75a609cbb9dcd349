package io.sentinelha.cli.init;

import io.sentinelha.cli.client.ProfileLogins;
import io.sentinelha.cli.client.SupervisorAddresses;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code init} that give the proxies a link to a source, and the files for it. */
final class LinkOptions {

  static final String CONFIG = "link.conf";
  static final List<String> FILES = List.of(CONFIG, "source-ca.crt", "source.crt", "source.key");

  @Option(
      names = "--source",
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "Give the proxies a link to this lone server or, with --source-master, to these"
              + " Sentinels. The group becomes a standby only by 'sentinel standby follow'.")
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--source-master",
      paramLabel = "NAME",
      description = "The master's name at the source's Sentinels.")
  private Optional<String> master = Optional.empty();

  @Option(
      names = "--source-profile",
      paramLabel = "FILE",
      description =
          "A profile with the link's logins and TLS files for the source. Every machine gets a copy of them.")
  private Optional<Path> profile = Optional.empty();

  boolean isGiven() {
    return !addresses.isEmpty() || master.isPresent() || profile.isPresent();
  }

  /**
   * Each file by its name; none without {@code --source}.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  Map<String, String> files(GroupPlan plan) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    if (!isGiven()) {
      return files;
    }
    check(plan);
    ProfileLogins logins = ProfileLogins.read(profile);
    List<String> lines =
        new ArrayList<>(List.of("# From sentinel init: the link to a standby's source."));
    lines.add((plan.tls() ? "tls-standby-port " : "standby-port ") + GroupPlan.LINK_PORT);
    lines.add(
        (master.isPresent() ? "source-sentinels " : "source-server ")
            + String.join(",", addresses));
    master.ifPresent(name -> lines.add("source-master " + MachineFiles.quote(name)));
    master.ifPresent(name -> addLogin(lines, "source-sentinel-", logins.atSupervisors()));
    addLogin(lines, "source-", logins.atServers());
    lines.add("source-forward yes");
    if (logins.authority().isPresent()) {
      lines.add("source-tls yes");
      addFile(lines, files, "ca-cert-file", FILES.get(1), logins.authority());
      addFile(lines, files, "cert-file", FILES.get(2), logins.certificate());
      addFile(lines, files, "key-file", FILES.get(3), logins.key());
    }
    files.put(CONFIG, String.join("\n", lines) + "\n");
    return files;
  }

  private void check(GroupPlan plan) {
    if (addresses.isEmpty() || (addresses.size() > 1 && master.isEmpty())) {
      throw new IllegalArgumentException(
          "--source takes one server, or the source's Sentinels together with --source-master");
    }
    if (!addresses.stream()
        .allMatch(a -> SupervisorAddresses.parse(a).filter(Endpoint::isReachable).isPresent())) {
      throw new IllegalArgumentException(
          "--source takes HOST:PORT, or several with commas between them");
    }
    if (!plan.proxy() || plan.level().isLossless()) {
      throw new IllegalArgumentException(
          "--source needs a group that has proxies, and is not lossless");
    }
  }

  private static void addLogin(List<String> lines, String prefix, Credentials login) {
    login.user().ifPresent(user -> lines.add(prefix + "user " + MachineFiles.quote(user)));
    login
        .password()
        .ifPresent(password -> lines.add(prefix + "pass " + MachineFiles.quote(password)));
  }

  private static void addFile(
      List<String> lines,
      Map<String, String> files,
      String directive,
      String name,
      Optional<Path> from)
      throws IOException {
    if (from.isPresent()) {
      files.put(name, Files.readString(from.get()));
      lines.add("source-tls-" + directive + " " + MachineFiles.OWN_DIRECTORY + "/" + name);
    }
  }
}
