package io.sentinelha.resp.acl;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directives about users: requirepass, user, aclfile and what new users begin with. */
public final class AclSettings {

  private static final Logger log = LoggerFactory.getLogger(AclSettings.class);
  private static final String NO_FILE =
      "This Redis instance is not configured to use an ACL file. You may want to specify users via"
          + " the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
          + " configuration file set) in order to store users in the Redis configuration.";

  private final TextSetting password = TextSetting.of("requirepass", "");
  private final TextSetting file = TextSetting.of("aclfile", "");
  private final TextSetting channels =
      TextSetting.oneOf("acl-pubsub-default", "resetchannels", "allchannels", "resetchannels");
  private final LongSetting logLength = LongSetting.of("acllog-max-len", 128, 0, Long.MAX_VALUE);
  private final UserLines users = new UserLines(this::hasFile);
  private String appliedPassword = "";

  public AclSettings() {}

  boolean allChannelsByDefault() {
    return channels.value().equals("allchannels");
  }

  long logLength() {
    return logLength.value();
  }

  /** Declares them; {@code acl} follows them. */
  public void register(Registry registry, Acl acl) {
    registry.setting(password.secret()).onChange(() -> passwordSet(acl));
    registry.setting(file.fixed());
    registry.setting(channels);
    registry.setting(logLength);
    registry.setting(users.of(acl).fixed());
    registry.beforeStart(() -> start(acl));
  }

  /** The same value again must not undo what rules have given the default user since. */
  private void passwordSet(Acl acl) {
    if (!password.value().equals(appliedPassword)) {
      appliedPassword = password.value();
      acl.password(appliedPassword);
    }
  }

  private void start(Acl acl) {
    acl.commandsComplete();
    if (hasFile()) {
      ignoreDirectives();
      load(acl);
      return;
    }
    users
        .defined()
        .forEach(
            words -> {
              try {
                acl.define(words.get(0), words.stream().skip(1).map(Acl::latin).toList());
              } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                    "user " + words.get(0) + ": " + e.getMessage(), e);
              }
            });
  }

  /**
   * Beside an aclfile there may be no user directives, but for those that CONFIG REWRITE of earlier
   * versions wrote: all users, of whom the default one is always one.
   */
  private void ignoreDirectives() {
    List<String> names = users.defined().stream().map(words -> words.get(0)).toList();
    requireLeftovers(names);
    if (!names.isEmpty()) {
      log.warn(
          "users come from {}; the user directives of the configuration, for {}, are ignored, and"
              + " go with the next CONFIG REWRITE",
          file.value(),
          names);
    }
  }

  /** Refuses user directives beside an aclfile that somebody else has written. */
  static void requireLeftovers(Collection<String> names) {
    if (!names.isEmpty() && !names.contains("default")) {
      throw new IllegalArgumentException(
          "users come either from user directives or from aclfile, not from both");
    }
  }

  /**
   * Reads all users from the file.
   *
   * @throws IllegalArgumentException with a sentence for the user; nothing has changed then
   */
  public void load(Acl acl) {
    acl.load(AclFile.read(path(acl)), file.value());
  }

  /** Writes all users into the file; throws as {@link #load} does. */
  public void save(Acl acl) {
    Path path = path(acl);
    try {
      AclFile.write(path, acl.lines());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "There was an error trying to save the ACLs: " + AclFile.reason(e), e);
    }
  }

  /** Whether users are kept in a file of their own. */
  public boolean hasFile() {
    return !file.value().isEmpty();
  }

  private Path path(Acl acl) {
    if (!hasFile()) {
      throw new IllegalArgumentException(NO_FILE);
    }
    // Earlier versions looked in the working directory only.
    Path plain = Path.of(file.value());
    Path inDir = acl.directory().resolve(plain);
    return Files.exists(inDir) || !Files.exists(plain) ? inDir : plain;
  }
}
