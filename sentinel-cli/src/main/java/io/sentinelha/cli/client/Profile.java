package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A saved login: a group's supervisors, the TLS files, and users for supervisors and servers. */
final class Profile {

  static final Profile NONE = new Profile(Path.of(""));

  private static final List<String> FILES = List.of("cacert", "cert", "key");
  private static final List<String> NAMES =
      List.of(
          "supervisors",
          "user",
          "password",
          "server-user",
          "server-password",
          "tls",
          "cacert",
          "cert",
          "key");

  private final Path file;
  private final Map<String, String> values = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();

  private Profile(Path file) {
    this.file = file;
  }

  /**
   * Reads lines of a name and a value, quoted as in redis.conf.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  static Profile read(Path file) {
    Profile profile = new Profile(file);
    try {
      List<String> lines = ConfigLines.read(file);
      for (int i = 0; i < lines.size(); i++) {
        if (!ConfigLines.isBlankOrComment(lines.get(i))) {
          profile.add("profile " + file + ":" + (i + 1) + ": ", lines.get(i));
        }
      }
      if (profile.exposesPassword()) {
        profile.warnings.add("profile " + file + " " + ConfigLint.WORLD_READABLE);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("profile " + file + " " + IoReason.unreadable(e), e);
    }
    return profile;
  }

  /** No message repeats the line, which may be a misplaced password. */
  private void add(String place, String line) throws IOException {
    List<String> tokens =
        ConfigTokens.split(line).orElse(List.of()).stream().map(ConfigTokens::toAnyText).toList();
    if (tokens.size() != 2 || !NAMES.contains(tokens.get(0))) {
      throw new IllegalArgumentException(
          place
              + ConfigLint.inInvalidLine(tokens)
                  .orElse("expected one value after one of " + String.join(", ", NAMES)));
    }
    String name = tokens.get(0);
    String value = tokens.get(1);
    if (name.equals("tls") && !value.matches("yes|no")) {
      throw new IllegalArgumentException(place + "tls must be yes or no");
    }
    if (name.equals("supervisors")) {
      var _ = SupervisorAddresses.parseList(place + name, value);
    }
    ConfigLint.inValue(value).ifPresent(warning -> warnings.add(place + name + " " + warning));
    // The files lie beside the profile itself, not beside a link to it.
    boolean isRelative = FILES.contains(name) && !value.isEmpty() && !value.startsWith("/");
    String resolved = isRelative ? file.toRealPath().resolveSibling(value).toString() : value;
    if (values.put(name, resolved) != null) {
      throw new IllegalArgumentException(place + name + " must be given only once");
    }
  }

  private boolean exposesPassword() throws IOException {
    return (values.containsKey("password") || values.containsKey("server-password"))
        && file.getFileSystem().supportedFileAttributeViews().contains("posix")
        && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
  }

  Path file() {
    return file;
  }

  List<String> warnings() {
    return warnings;
  }

  /** Empty if the profile lacks the line. */
  String value(String name) {
    return values.getOrDefault(name, "");
  }

  /** The supervisors, with a port that replaces theirs; empty if the profile lists none. */
  List<Endpoint> supervisors(Optional<Integer> port) {
    return value("supervisors").isEmpty()
        ? List.of()
        : SupervisorAddresses.withPort(
            SupervisorAddresses.parseList("supervisors", value("supervisors")), port);
  }

  boolean lists(Endpoint supervisor) {
    return supervisors(Optional.empty()).contains(supervisor);
  }

  Credentials login() {
    return Credentials.NONE.withUser(value("user")).withPassword(value("password"));
  }

  Credentials serverLogin() {
    return Credentials.NONE.withUser(value("server-user")).withPassword(value("server-password"));
  }
}
