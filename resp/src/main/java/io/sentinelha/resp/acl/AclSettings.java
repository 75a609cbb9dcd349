package io.sentinelha.resp.acl;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.server.CommandRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ACL directives: {@code requirepass}, {@code user}, {@code aclfile}, {@code
 * acl-pubsub-default} and {@code acllog-max-len}.
 */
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
  private String appliedPassword = "";

  boolean allChannelsByDefault() {
    return channels.value().equals("allchannels");
  }

  long logLength() {
    return logLength.value();
  }

  /** Registers the directives and applies their values to {@code acl}. */
  public void register(CommandRegistry registry, Acl acl) {
    registry.setting(password.secret()).onChange(() -> passwordSet(acl));
    registry.setting(file.fixed());
    registry.setting(channels);
    registry.setting(logLength);
    AclUserSetting users = new AclUserSetting(() -> hasFile() ? List.of() : acl.lines());
    registry.setting(users.fixed());
    registry.beforeStart(() -> start(acl, users.defined()));
  }

  /** Ignores an unchanged value, which would otherwise undo later rules for the default user. */
  private void passwordSet(Acl acl) {
    if (!password.value().equals(appliedPassword)) {
      appliedPassword = password.value();
      acl.password(appliedPassword);
    }
  }

  private void start(Acl acl, List<List<String>> directives) {
    acl.commandsComplete();
    if (hasFile()) {
      ignoreDirectives(directives.stream().map(words -> words.get(0)).toList());
      load(acl);
      return;
    }
    for (List<String> words : directives) {
      try {
        acl.define(words.get(0), words.stream().skip(1).map(ConfigTokens::toBytes).toList());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("user " + words.get(0) + ": " + e.getMessage(), e);
      }
    }
  }

  /**
   * {@code user} directives conflict with {@code aclfile}. Those that CONFIG REWRITE of earlier
   * versions wrote are tolerated; they always include the default user.
   */
  private void ignoreDirectives(List<String> names) {
    rejectUserDirectives(names);
    if (!names.isEmpty()) {
      log.warn(
          "users are loaded from aclfile {}; ignoring the user directives for {}, which the next"
              + " CONFIG REWRITE removes",
          file.value(),
          names);
    }
  }

  /** Rejects {@code user} directives next to {@code aclfile}, unless CONFIG REWRITE wrote them. */
  public static void rejectUserDirectives(Collection<String> names) {
    if (!names.isEmpty() && !names.contains("default")) {
      throw new IllegalArgumentException(
          "users must come from user directives or from aclfile, not from both: remove one");
    }
  }

  /**
   * Replaces all users with those in the ACL file.
   *
   * @throws IllegalArgumentException with a message for the operator; the users are then unchanged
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

  private boolean hasFile() {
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
