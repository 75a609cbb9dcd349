package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.SourceTraits;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks before the first change what the whole move will need. The link's findings decide whether
 * the source can be copied. With an administrator's login, the switchover's checks run too, and
 * what they find is left for the operator to correct until then.
 */
record MoveSurvey(ModeClient group, Optional<Path> profile, Consumer<String> warn) {

  private static final String BY_EXPORT =
      "stop the applications, export an RDB file, and load it with 'sentinel restore %s FILE --replace'";

  /** The servers' default soft limit. */
  private static final long USUAL_BUFFER_BYTES = 64L << 20;

  /** The command waits for other problems of the source to pass. */
  void refuseLastingProblem(ModeStatus status) {
    Optional<SourceTraits> traits = SourceTraits.of(status.fields());
    Optional<SourceFacts> facts =
        status
            .link()
            .map(LinkStatus::source)
            .filter(source -> !source.problem().isEmpty() && !source.runId().isEmpty());
    if (traits.isPresent() && facts.isPresent()) {
      requireSync(facts.get(), traits.get());
      try (Nodes own = Nodes.of(group.supervisor(), group.name())) {
        FollowChecks.require(own, facts.get());
        requireDatabases(own, traits.get().databases());
      } catch (IOException e) {
        throw NodeConnection.failure("nothing was changed: the comparison with the source", e);
      }
    }
  }

  /** Returns what the group could copy from the source, besides the data. */
  List<ConfigCopy> run(SourceFacts facts) {
    ModeStatus status = group.status();
    Optional<SourceTraits> traits = SourceTraits.of(status.fields());
    try (Nodes own = Nodes.of(group.supervisor(), group.name())) {
      if (traits.isPresent()) {
        requireSync(facts, traits.get());
        requireDatabases(own, traits.get().databases());
        warnings(traits.get()).forEach(warn);
      } else {
        warn.accept(
            "not checked: the source's commands, databases and buffers. No link has reported them");
      }
      boolean mayLogIn = profile.isPresent() || traits.map(SourceTraits::isOpen).orElse(true);
      Optional<List<ConfigCopy>> copies =
          mayLogIn ? surveyAsAdministrator(facts, own.master()) : Optional.empty();
      if (copies.isEmpty()) {
        traits
            .filter(SourceTraits::lacksConfig)
            .ifPresentOrElse(
                found -> unstoppable("it answers CONFIG with " + found.configRefusal()),
                () ->
                    warn.accept(
                        "not checked: whether a switchover can stop the source, and which logins work on both sides. To check that, add --source-profile"));
      }
      if (status.role().takesWrites()) {
        AffectedClients.of(group)
            .byFollowing(ListedClient.of(own.master()).orElse(List.of()))
            .forEach(warn);
      }
      return copies.orElse(List.of());
    } catch (IOException e) {
      throw NodeConnection.failure("nothing was changed: the comparison with the source", e);
    }
  }

  private void requireSync(SourceFacts facts, SourceTraits traits) {
    if (!traits.syncRefusal().isEmpty()) {
      throw new CommandFailedException(
          ("nothing was changed: the source %s cannot be copied, because it answers PSYNC with %s.\nAllow PSYNC for the link's login. If you cannot, as at a managed service, "
                  + BY_EXPORT)
              .formatted(facts.address(), traits.syncRefusal(), group.name()));
    }
  }

  /** A replica applies the writes of a database that it lacks to another one, or exits. */
  private static void requireDatabases(Nodes own, long needed) throws IOException {
    List<String> lacking = new ArrayList<>();
    for (NodeConnection node : own.all()) {
      String count =
          node.attempt("CONFIG", "GET", "databases")
              .map(reply -> RespClient.toMap(reply).getOrDefault("databases", ""))
              .orElse("");
      if (count.isEmpty() ? lacksDatabase(node, needed - 1) : Long.parseLong(count) < needed) {
        lacking.add(node.address().toString());
      }
    }
    if (!lacking.isEmpty()) {
      throw new CommandFailedException(
          "nothing was changed: the source has %d databases, and this group has fewer. Put 'databases %d' into the configuration of %s, and restart each of them"
              .formatted(needed, needed, String.join(", ", lacking)));
    }
  }

  private static boolean lacksDatabase(NodeConnection node, long number) throws IOException {
    return node.exchange(List.of("SELECT", Long.toString(number)))
            instanceof RespValue.ErrorReply error
        && error.message().contains("out of range");
  }

  static List<String> warnings(SourceTraits traits) {
    List<String> found = new ArrayList<>();
    if (!traits.configRefusal().isEmpty()) {
      found.add(
          "not checked: the source's unused databases and its buffers, because the link may not run CONFIG GET");
    }
    if (!traits.missingWrites().isEmpty()) {
      found.add(
          "the source has renamed or disabled %s. If it has new names, give this group's nodes the same rename-command lines, or they skip those writes"
              .formatted(traits.missingWrites().replace(",", ", ")));
    }
    if (traits.bufferBytes() > 0 && traits.bufferBytes() < USUAL_BUFFER_BYTES) {
      found.add(
          "the source's client-output-buffer-limit for replicas is only %s. If it takes more writes than that during the first sync, raise the limit"
              .formatted(Amounts.bytes(traits.bufferBytes())));
    }
    return found;
  }

  /** Without a profile, a refusal proves nothing: the switchover may get one. */
  private Optional<List<ConfigCopy>> surveyAsAdministrator(SourceFacts facts, NodeConnection head)
      throws IOException {
    try (Source source = Source.open(facts, profile, group.progress())) {
      source.requireSameAsLink();
      source.lossOfSafety(group).ifPresent(warn);
      if (isStoppable(source)) {
        TakeOverChecks checks = TakeOverChecks.of(source, head, true);
        checks.objections().forEach(text -> warn.accept("a switchover would refuse now: " + text));
        checks.warnings().forEach(warn);
        warnOfOwnLogins(head, source.master());
        warnOfSupervisors(source);
        return Optional.of(checks.copies());
      }
      return Optional.of(List.of());
    } catch (CommandFailedException | IOException e) {
      if (profile.isPresent()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private boolean isStoppable(Source source) {
    try {
      source.requireStoppable();
      return true;
    } catch (CommandFailedException e) {
      unstoppable(e.text());
      return false;
    }
  }

  private void warnOfSupervisors(Source source) {
    try {
      source.requireSupervisors();
    } catch (CommandFailedException e) {
      warn.accept("a switchover would refuse now: " + e.text().lines().findFirst().orElseThrow());
    }
  }

  private void unstoppable(String why) {
    warn.accept(
        "no switchover could stop the source: %s. To take over, you must then stop the applications, and run 'sentinel standby promote %s'"
            .formatted(why, group.name()));
  }

  private void warnOfOwnLogins(NodeConnection head, NodeConnection source) throws IOException {
    if (head.attempt("ACL", "LIST").isPresent() && source.attempt("ACL", "LIST").isPresent()) {
      AffectedClients.byForwarding(
              AclRules.parse(head.texts("ACL", "LIST")),
              AclRules.parse(source.texts("ACL", "LIST")))
          .ifPresent(warn);
    }
  }
}
