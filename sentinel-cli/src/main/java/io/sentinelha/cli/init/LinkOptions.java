package io.sentinelha.cli.init;

import static java.util.stream.Collectors.joining;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.ProfileLogins;
import io.sentinelha.cli.client.SupervisorAddresses;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of {@code init} that give the proxies a link to a source, and the files for it. */
final class LinkOptions {

  static final String CONFIG = "link.conf";
  static final List<String> FILES = List.of(CONFIG, "source-ca.crt", "source.crt", "source.key");

  /** The secret with the password of the {@link LinkUser}. */
  static final String PASSWORD = "source-password";

  private static final String ADD_USER = "--add-source-user";

  /** A link finds new machines while it runs, but knows only those of its file after a restart. */
  static final String OTHER_SITE_REMINDER =
      "if another site has a link to this group, it needs the new addresses, and its user on the new machines. Once they run, repeat that site's 'sentinel init --source' with this group's present supervisors and "
          + ADD_USER
          + ", and install the result";

  private static final String COPY_LOGIN = "--copy-source-login";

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
          "A profile with an administrator's logins and the TLS files for the source. The machines"
              + " get the files, but not the logins.")
  private Optional<Path> profile = Optional.empty();

  @Option(
      names = ADD_USER,
      description =
          "With --source: connect to the source, and create a user there that has only the link's rights. The machines get its login.")
  private boolean addsUser;

  @Option(
      names = COPY_LOGIN,
      description =
          "Give the link the logins of --source-profile instead: for a source that can have no further"
              + " users, or a profile whose user already has only the link's rights.")
  private boolean copiesLogin;

  boolean addsUser() {
    return addsUser;
  }

  boolean isGiven() {
    return !addresses.isEmpty()
        || master.isPresent()
        || profile.isPresent()
        || addsUser
        || copiesLogin;
  }

  /**
   * Each file by its name; none without {@code --source}.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  Map<String, String> files(GroupPlan plan, GroupDirectory directory) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    if (!isGiven()) {
      return files;
    }
    check(plan);
    ProfileLogins logins = ProfileLogins.read(profile);
    Credentials atSentinels = master.isPresent() ? logins.atSupervisors() : Credentials.NONE;
    Credentials atServers = logins.atServers();
    boolean exists = Files.exists(directory.secretFile(PASSWORD));
    if (!copiesLogin && (atSentinels.password().isPresent() || atServers.password().isPresent())) {
      // It stays the same, so that the installed links keep working during a later run.
      String password = exists ? directory.secret(PASSWORD) : GroupDirectory.randomSecret();
      files.put(PASSWORD, password + "\n");
      LinkUser own = new LinkUser(plan, password);
      atSentinels = atSentinels.password().isPresent() ? own.login() : atSentinels;
      atServers = atServers.password().isPresent() ? own.login() : atServers;
    }
    List<String> lines =
        new ArrayList<>(List.of("# From sentinel init: the link to a standby's source."));
    lines.add((plan.tls() ? "tls-standby-port " : "standby-port ") + GroupPlan.LINK_PORT);
    lines.add(
        (master.isPresent() ? "source-sentinels " : "source-server ")
            + String.join(",", addresses));
    master.ifPresent(name -> lines.add("source-master " + MachineFiles.quote(name)));
    addLogin(lines, "source-sentinel-", atSentinels);
    addLogin(lines, "source-", atServers);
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

  /** The command that creates the link's own user, if a link with these {@link #files} logs in. */
  Optional<String> userCommand(GroupDirectory directory, Map<String, String> files) {
    if (addsUser || copiesLogin || !hasPassword(files.getOrDefault(CONFIG, ""))) {
      return Optional.empty();
    }
    List<String> words = new ArrayList<>(List.of("sentinel", "init", directory.root().toString()));
    words.addAll(List.of(ADD_USER, "--source", String.join(",", addresses)));
    master.ifPresent(name -> words.addAll(List.of("--source-master", name)));
    profile.ifPresent(file -> words.addAll(List.of("--source-profile", file.toString())));
    return Optional.of(words.stream().map(RemedyCommands::quote).collect(joining(" ")));
  }

  /** Creates the user of the saved link, if the operator has asked for that. Returns a warning. */
  Optional<String> addUser(GroupPlan plan, GroupDirectory directory, Consumer<String> progress)
      throws IOException {
    if (!addsUser || !Files.exists(directory.secretFile(PASSWORD))) {
      return Optional.empty();
    }
    LinkUser user = new LinkUser(plan, directory.secret(PASSWORD));
    SupervisorClient source = SupervisorClient.ofSource(profile, String.join(",", addresses), true);
    // The link uses these addresses, whichever the profile lists.
    List<Endpoint> named =
        addresses.stream().flatMap(a -> SupervisorAddresses.parse(a).stream()).toList();
    if (master.isPresent() && source.access().supervisorLogin().password().isPresent()) {
      user.addToSentinels(named.stream().map(source::at).toList(), progress);
    }
    try {
      if (source.access().dataNodeLogin().password().isPresent()) {
        if (master.isPresent()) {
          user.addToGroup(new GroupAddresses(source, master.get()), progress);
        } else {
          user.addToLoneServer(source.at(named.get(0)), progress);
        }
      }
    } catch (CommandFailedException e) {
      throw new CommandFailedException(
          e.status(),
          "at the source, "
              + e.text()
              + "\nIts logins come only from the file of --source-profile");
    }
    return user.result();
  }

  /** What the machines get with the saved link that could allow more than the link needs. */
  static List<String> warnings(GroupDirectory directory) throws IOException {
    List<String> warnings = new ArrayList<>();
    if (directory.hasLink()
        && !Files.exists(directory.secretFile(PASSWORD))
        && hasPassword(BoundedFiles.text(directory.secretFile(CONFIG)))) {
      warnings.add(
          "every machine gets the login of the source's profile. If that is an administrator's,"
              + " run init with --source and "
              + ADD_USER);
    }
    if (Files.exists(directory.secretFile(FILES.get(3)))) {
      warnings.add(
          "every machine gets the key of the source's profile. If the source logs clients in by"
              + " certificate, name one in the profile that is not an administrator's");
    }
    return warnings;
  }

  private static boolean hasPassword(String config) {
    return config.lines().anyMatch(line -> line.matches("source-(sentinel-)?pass .*"));
  }

  private void check(GroupPlan plan) {
    if (addsUser && copiesLogin) {
      throw new IllegalArgumentException(ADD_USER + " and " + COPY_LOGIN + " exclude each other");
    }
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
          "--source needs a group that has proxies, and is not lossless: first run init with --write-safety guarded");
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
      files.put(name, BoundedFiles.text(from.get()));
      lines.add("source-tls-" + directive + " " + MachineFiles.OWN_DIRECTORY + "/" + name);
    }
  }
}
