package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.resp.acl.AclValidator;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A supervisor's parsed and validated configuration.
 *
 * @param state the merged content of the {@code sentinel} lines and the state file
 * @param isNewId whether {@code state.myId()} was just generated; it must then be saved before it
 *     is sent to peers
 * @param warnings settings that are valid but probably unintended
 * @param withoutEffect data server directives, which a supervisor ignores, in file order
 * @param origins where each explicit setting appears, by keys such as {@code port}, {@code sentinel
 *     myid} and {@code sentinel auth-pass orders}
 */
public record SentinelConfig(
    ServerSettings server,
    DefaultUser defaultUser,
    DurableState state,
    boolean isNewId,
    boolean denyScriptsReconfig,
    List<Problem> warnings,
    List<Mention> withoutEffect,
    Map<String, Origin> origins) {

  public SentinelConfig {
    warnings = List.copyOf(warnings);
    withoutEffect = List.copyOf(withoutEffect);
    origins = Map.copyOf(origins);
  }

  SentinelConfig withState(DurableState next) {
    return new SentinelConfig(
        server, defaultUser, next, isNewId, denyScriptsReconfig, warnings, withoutEffect, origins);
  }

  /** Validates a supervisor's ACL file; throws as {@link AclValidator#read(Path)} does. */
  public static void checkAclFile(Path file) {
    ServerDraft.aclReader().read(file);
  }

  /** A directive and where it appears. */
  public record Mention(Origin origin, String directive) {

    @Override
    public String toString() {
      return origin + ": " + directive;
    }
  }

  /**
   * Loads a configuration without writing anything. A running supervisor uses {@link
   * ConfigFile#open} instead.
   *
   * @param newId supplies a 40-character id if the configuration has none
   * @throws ConfigException with all errors in file order
   */
  public static SentinelConfig read(ConfigSource source, Supplier<String> newId)
      throws ConfigException {
    return of(
        new ConfigReader(ConfigInputs.open(source, LockKeepingFileOps.INSTANCE))
            .read(false)
            .result(),
        newId);
  }

  /**
   * Loads a configuration for another host: directories, scripts and included files that are
   * missing on this host are warnings instead of errors.
   */
  public static SentinelConfig readElsewhere(ConfigSource source, Supplier<String> newId)
      throws ConfigException {
    return of(
        new ConfigReader(ConfigInputs.open(source, LockKeepingFileOps.INSTANCE))
            .read(true)
            .result(),
        newId);
  }

  static SentinelConfig of(ParsedConfig result, Supplier<String> newId) {
    return new SentinelConfig(
        result.server.build(result.state.verifiesHostnames),
        result.server.defaultUser(),
        result.state.build(result.state.myId.orElseGet(newId)),
        result.state.myId.isEmpty(),
        result.state.denyScriptsReconfig,
        result.warnings,
        result.withoutEffect.stream().map(line -> new Mention(line.origin(), line.name())).toList(),
        result.origins);
  }
}
