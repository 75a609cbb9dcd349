package io.sentinelha.cli.init;

import static java.util.stream.Collectors.joining;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SecretText;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The directory that {@code init} writes. Only its owner can read it. */
record GroupDirectory(Path root) {

  static final String ADMIN_TOKEN = "admin-token";
  static final String VIEW_TOKEN = "view-token";
  static final String NEXT_AUTHORITY = "next-ca.crt";

  private static final String PLAN = "group.properties";
  private static final String SECRETS = "secrets";
  private static final String PROFILE = "profile";
  private static final List<String> READABLE_FORMATS = List.of("1", "2", "3", "4");

  /** The entries that no machine's directory may replace. */
  static final List<String> RESERVED = List.of(PLAN, SECRETS, PROFILE, "ca.crt");

  private static final int SECRET_BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();

  static String randomHex(int bytes) {
    byte[] drawn = new byte[bytes];
    RANDOM.nextBytes(drawn);
    return HexFormat.of().formatHex(drawn);
  }

  static String randomSecret() {
    return randomHex(SECRET_BYTES);
  }

  Path profile() {
    return root.resolve(PROFILE);
  }

  Path secretFile(String name) {
    return root.resolve(SECRETS).resolve(name);
  }

  Path machine(Host host) {
    return root.resolve(host.directoryName());
  }

  /** The plan is saved last, so it is missing if the first run was interrupted. */
  Optional<GroupPlan> readPlan() throws IOException {
    Path file = root.resolve(PLAN);
    if (!Files.exists(file)) {
      requireNoOtherFiles();
      return Optional.empty();
    }
    Properties saved = new Properties();
    try {
      saved.load(new StringReader(BoundedFiles.text(file)));
      if (!READABLE_FORMATS.contains(require(saved, "format"))) {
        throw new CommandFailedException(file + " is from a later release: run that release");
      }
      return Optional.of(
          new GroupPlan(
              require(saved, "id"),
              require(saved, "name"),
              GroupPlan.Server.valueOf(require(saved, "server").toUpperCase(Locale.ROOT)),
              GroupPlan.Level.valueOf(require(saved, "write-safety").toUpperCase(Locale.ROOT)),
              Boolean.parseBoolean(require(saved, "tls")),
              Boolean.parseBoolean(require(saved, "proxy")),
              Boolean.parseBoolean(saved.getProperty("plain-proxy", "").strip()),
              require(saved, "metrics-bind"),
              Integer.parseInt(require(saved, "quorum")),
              saved.containsKey("confirmations")
                  ? Integer.parseInt(require(saved, "confirmations"))
                  : 1,
              split(require(saved, "hosts")),
              split(saved.getProperty("certificate-names", ""))));
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(
          file + " is invalid (" + e.getMessage() + "): correct or restore it");
    }
  }

  private static List<Host> split(String list) {
    return list.isBlank() ? List.of() : Stream.of(list.split(",")).map(Host::parse).toList();
  }

  private static String join(List<Host> hosts) {
    return hosts.stream().map(Host::text).collect(joining(","));
  }

  private static String require(Properties saved, String name) {
    String value = saved.getProperty(name, "").strip();
    if (!value.matches("[\\w.:,-]+")) {
      throw new IllegalArgumentException("no usable value for " + name);
    }
    return value;
  }

  private void requireNoOtherFiles() throws IOException {
    if (Files.exists(root) && !Files.isDirectory(root.resolve(SECRETS))) {
      try (Stream<Path> entries = Files.list(root)) {
        if (entries.findAny().isPresent()) {
          throw new CommandFailedException(
              root + " has other files: name a new or empty directory");
        }
      }
    }
  }

  void writePlan(GroupPlan plan) throws IOException {
    write(
        root.resolve(PLAN),
        """
        # "sentinel init" reads this file when it adds a machine.
        format=4
        id=%s
        name=%s
        server=%s
        write-safety=%s
        tls=%s
        proxy=%s
        plain-proxy=%s
        metrics-bind=%s
        quorum=%s
        confirmations=%s
        hosts=%s
        certificate-names=%s
        """
            .formatted(
                plan.id(),
                plan.name(),
                plan.server(),
                plan.level(),
                plan.tls(),
                plan.proxy(),
                plan.plainProxy(),
                plan.metricsBind(),
                plan.quorum(),
                plan.confirmations(),
                join(plan.hosts()),
                join(plan.certificateNames())));
  }

  /** Keeps those that an interrupted run has written. */
  void createSecrets(boolean hasDefaultUser) throws IOException {
    createDirectory(root);
    createDirectory(root.resolve(SECRETS));
    if (!hasDefaultUser) {
      Files.deleteIfExists(secretFile(StandardUser.DEFAULT.userName()));
    }
    Stream<String> users =
        Stream.of(StandardUser.values())
            .filter(user -> hasDefaultUser || user != StandardUser.DEFAULT)
            .map(StandardUser::userName);
    Stream<String> others = Stream.of(ADMIN_TOKEN, VIEW_TOKEN, HelloSecret.CURRENT);
    for (String name : Stream.concat(users, others).toList()) {
      createSecret(name);
    }
  }

  /** Keeps one that exists. */
  void createSecret(String name) throws IOException {
    if (!Files.exists(secretFile(name))) {
      write(secretFile(name), randomSecret() + "\n");
    }
  }

  /** The group's users. It has an optional one only if that user has a secret here. */
  List<StandardUser> users() {
    return Stream.of(StandardUser.values())
        .filter(user -> !user.isOptional() || Files.exists(secretFile(user.userName())))
        .toList();
  }

  boolean hasLink() {
    return Files.exists(secretFile(LinkOptions.CONFIG));
  }

  boolean hasDefaultUser() {
    return users().contains(StandardUser.DEFAULT);
  }

  String secret(String name) throws IOException {
    String text = BoundedFiles.text(secretFile(name)).strip();
    Optional<String> problem =
        TextValidator.isLonger(text, TextValidator.MAX_VALUE_BYTES)
            ? Optional.of("has a secret of more than " + TextValidator.MAX_VALUE_BYTES + " bytes")
            : SecretText.problem(text);
    if (problem.isPresent()) {
      throw new CommandFailedException(secretFile(name) + " " + problem.get());
    }
    return text;
  }

  static void createDirectory(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
  }

  /** Replaces a file durably, because a lost key or secret cannot be made again. */
  static void write(Path file, String text) throws IOException {
    AtomicFile.save(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
