package io.sentinelha.cli.migrate;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.EffectiveConfig;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.quorum.standby.RoleRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves one member of a group from one service to the other.
 *
 * <p>The source is disabled only when the target has its files, and the target starts only after
 * that. So a run that was interrupted can tell from the units which files have the latest votes.
 *
 * @param isForced whether to go on although the group is not healthy
 * @param progress receives each step before it is taken
 */
record Migration(
    SentinelService source,
    SentinelService target,
    HookDropIns hooks,
    ServiceManager units,
    Credentials login,
    boolean isForced,
    Consumer<String> progress) {

  private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(200);

  /** Returns what the operator must know about the result. */
  List<String> run(boolean isDryRun) throws IOException {
    requireInstalled(source);
    requireInstalled(target);
    boolean isRunning = units.isActive(source.unit());
    boolean isTargetRunning = units.isActive(target.unit());
    if (isRunning && isTargetRunning) {
      throw new CommandFailedException(
          "both %s and %s are running: stop the one that is not a member of the group"
              .formatted(source.unit(), target.unit()));
    }
    boolean isMoved =
        isTargetRunning
            || (!isRunning && !units.isEnabled(source.unit()) && units.isEnabled(target.unit()));
    List<String> notes = List.of();
    if (isMoved) {
      requireSameMember();
      progress.accept(target.unit() + " has the configuration already");
      if (!isDryRun) {
        swapUnits();
      }
    } else {
      notes = check(isRunning).notes();
      if (isDryRun) {
        progress.accept("would stop and disable " + source.unit());
        progress.accept("would convert " + source.file() + " to " + target.file());
        progress.accept("would enable and start " + target.unit());
      } else {
        move(isRunning);
      }
    }
    moveHooks(isDryRun);
    if (!isDryRun) {
      if (target.isRedis()) {
        ConfigConversion.deleteState(source); // A later start must not use old votes.
      }
      awaitRejoin(notes);
    }
    return notes;
  }

  private void requireInstalled(SentinelService service) throws IOException {
    if (!Files.isRegularFile(service.file()) || !Files.exists(service.ownedPath())) {
      throw new CommandFailedException(
          "cannot find %s: run this as root, with the package %s installed"
              .formatted(service.file(), service.unit()));
    }
    if (!Files.isWritable(service.file()) || !Files.isWritable(service.ownedPath())) {
      throw new CommandFailedException("cannot write " + service.file() + ": run this as root");
    }
    if (units.call("cat", service.unit()).status() != 0) {
      throw new CommandFailedException(
          "systemd has no unit %s: %s"
              .formatted(
                  service.unit(), service.isRedis() ? "name it with --unit" : "reinstall it"));
    }
  }

  /** A running or enabled target with another ID is no result of this command. */
  private void requireSameMember() {
    SentinelConfig from = source.read().config();
    if (!from.isNewId() && !from.state().myId().equals(target.read().config().state().myId())) {
      throw new CommandFailedException(
          "%s is in use with another ID than %s has: if it is not needed, run 'systemctl disable --now %s'"
              .formatted(target.unit(), source.file(), target.unit()));
    }
  }

  private ConfigConversion check(boolean isRunning) throws IOException {
    EffectiveConfig from = source.read();
    SentinelConfig config = from.config();
    if (config.isNewId()) {
      throw new CommandFailedException(
          source.unit() + " has never run with " + source.file() + ": check the file's name");
    }
    if (target.isRedis()) {
      requireStockGroup(config);
    }
    if (!isRunning && target.read().isLaterThan(from)) {
      throw new CommandFailedException(
          "%s has later votes than %s: run 'systemctl enable --now %s'"
              .formatted(target.unit(), source.file(), target.unit()));
    }
    ConfigConversion conversion = new ConfigConversion(from, target);
    if (isRunning && !isForced) {
      progress.accept("checking the quorum at " + source.unit());
      Optional<String> fault = new LocalSentinel(config, login).fault();
      if (fault.isPresent()) {
        throw new CommandFailedException(
            "nothing was changed: " + fault.get() + ". Fix that first, or add --force");
      }
    }
    return conversion;
  }

  private static void requireStockGroup(SentinelConfig config) {
    if (config.server().cluster().isPresent()) {
      throw new CommandFailedException(
          "Redis Sentinel cannot be a cluster member: run 'sentinel cluster leave', and remove the"
              + " cluster directives first");
    }
    for (DurableState.Primary master : config.state().primaries()) {
      if (master.settings().isLossless()) {
        throw new CommandFailedException(
            "Redis Sentinel cannot keep '%s' lossless: lower its write-safety first"
                .formatted(master.name()));
      }
      requirePrimary(master);
    }
  }

  private static void requirePrimary(DurableState.Primary master) {
    RoleRecord role = master.role().record();
    if (!role.chosen().kind().takesWrites() || !role.proposed().kind().takesWrites()) {
      throw new CommandFailedException(
          ("'%s' is a standby or a stopped source, and under Redis Sentinel both sites could take"
                  + " writes: make it the primary first; see the manual's second-site.md")
              .formatted(master.name()));
    }
    // This supervisor may have missed a change of the role.
    if (master.settings().standbyLink().isPresent()) {
      throw new CommandFailedException(
          ("'%s' has a link to another site, and Redis Sentinel would promote a standby's node:"
                  + " remove the link first, with 'sentinel standby cleanup'")
              .formatted(master.name()));
    }
  }

  private void move(boolean wasRunning) throws IOException {
    boolean wasEnabled = units.isEnabled(source.unit());
    progress.accept("stopping " + source.unit());
    units.run("stop", source.unit());
    try {
      units.run("stop", target.unit()); // It may be between two failed starts.
      progress.accept("converting " + source.file() + " to " + target.file());
      // Read again: it may have voted since the checks.
      new ConfigConversion(source.read(), target).install();
      swapUnits();
    } catch (IOException | ConfigException | CommandFailedException e) {
      progress.accept("failed (" + e.getMessage() + "); returning to " + source.unit());
      units.run("stop", target.unit());
      units.run("disable", target.unit());
      if (wasEnabled) {
        units.run("enable", source.unit());
      }
      if (wasRunning) {
        units.run("start", source.unit());
      }
      throw new CommandFailedException(
          "%s did not start, and %s is as it was: %s. See 'journalctl -u %s'"
              .formatted(target.unit(), source.unit(), e.getMessage(), target.unit()));
    }
  }

  private void swapUnits() throws IOException {
    progress.accept("disabling " + source.unit() + ", and starting " + target.unit());
    units.run("disable", source.unit());
    units.run("enable", target.unit());
    units.run("start", target.unit());
  }

  /** The server keeps running: the change applies to its next stop and start. */
  private void moveHooks(boolean isDryRun) throws IOException {
    boolean enables = !target.isRedis();
    for (Path dropIn : hooks.find(!enables)) {
      if (isDryRun) {
        progress.accept((enables ? "would enable" : "would disable") + " the hooks in " + dropIn);
      } else {
        progress.accept((enables ? "enabling" : "disabling") + " the hooks in " + dropIn);
        hooks.setEnabled(dropIn, enables);
      }
    }
    if (!isDryRun) {
      units.reload(); // An interrupted run may have moved the files already.
    }
  }

  private void awaitRejoin(List<String> notes) {
    progress.accept("checking the quorum at " + target.unit());
    LocalSentinel local = new LocalSentinel(target.read().config(), login);
    Poll poll = Poll.every(POLL).atMost(REJOIN_TIMEOUT);
    for (Optional<String> fault = local.fault(); fault.isPresent(); fault = local.fault()) {
      if (!poll.awaitNext()) {
        notes.forEach(note -> progress.accept("note: " + note));
        throw new CommandFailedException(
            CommandFailedException.IN_DOUBT,
            "%s was started, but %s. Fix that before the next machine; see 'journalctl -u %s'"
                .formatted(target.unit(), fault.get(), target.unit()));
      }
    }
  }
}
