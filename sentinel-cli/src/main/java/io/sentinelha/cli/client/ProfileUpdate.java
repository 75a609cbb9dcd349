package io.sentinelha.cli.client;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes the passwords in the profile that a command logged in with. */
public record ProfileUpdate(ConnectionOptions options) {

  /**
   * Saves a new login at supervisors, at data nodes, or both.
   *
   * @return the file; empty if those logins do not come from a profile
   */
  public Optional<Path> save(Credentials login, boolean atSupervisors, boolean atServers)
      throws IOException {
    Profile profile = options.destination().profile();
    boolean changesLogin = atSupervisors && holdsSupervisorLogin();
    boolean changesNodeLogin = atServers && holdsDataNodeLogin();
    if (!changesLogin && !changesNodeLogin) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>(ConfigLines.read(profile.file()));
    if (changesLogin) {
      set(lines, "password", login.password().orElseThrow());
    }
    // Without a line of its own, the login at data nodes follows the one at supervisors.
    boolean hasOwnLine = !profile.serverLogin().equals(Credentials.NONE);
    Credentials atNodes = changesNodeLogin ? login : options.route().access().dataNodeLogin();
    boolean needsLine =
        hasOwnLine ? changesNodeLogin : holdsDataNodeLogin() && changesLogin != changesNodeLogin;
    if (needsLine && atNodes.password().isPresent()) {
      set(lines, "server-user", atNodes.user().orElse("default"));
      set(lines, "server-password", atNodes.password().get());
    }
    if (profile.login().password().isEmpty() && profile.serverLogin().password().isEmpty()) {
      makePrivate(profile.file());
    }
    AtomicFile.save(profile.file(), ConfigLines.toBytes(lines), true);
    return Optional.of(profile.file());
  }

  /** Writes a profile for another login, with the TLS files of this command's profile. */
  public void saveAs(Path file, List<Endpoint> supervisors, Credentials login) throws IOException {
    List<String> lines = new ArrayList<>();
    set(lines, "supervisors", supervisors.stream().map(Endpoint::toString).collect(joining(",")));
    set(lines, "user", login.user().orElseThrow());
    set(lines, "password", login.password().orElseThrow());
    for (String name : List.of("tls", "cacert", "cert", "key")) {
      String value = options.destination().profile().value(name);
      if (!value.isEmpty()) {
        set(lines, name, value);
      }
    }
    AtomicFile.save(file, ConfigLines.toBytes(lines));
  }

  private boolean holdsSupervisorLogin() {
    Profile profile = options.destination().profile();
    return !profile.equals(Profile.NONE)
        && profile.login().equals(options.route().access().supervisorLogin());
  }

  /** Whether the login at data nodes comes from a profile, which serves all of its masters. */
  public boolean holdsDataNodeLogin() {
    Credentials given = options.route().access().serverLogin();
    return options.destination().profile().serverLogin().equals(given)
        && (!given.equals(Credentials.NONE) || holdsSupervisorLogin());
  }

  private static void makePrivate(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
  }

  private static void set(List<String> lines, String name, String value) {
    String line = name + " " + ConfigTokens.quote(ConfigTokens.toBytes(value));
    for (int i = 0; i < lines.size(); i++) {
      if (ConfigTokens.split(lines.get(i)).orElse(List.of()).indexOf(name) == 0) {
        lines.set(i, line);
        return;
      }
    }
    lines.add(line);
  }
}
