package io.sentinelha.proxy.link;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.SourceTraits;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the source whether it allows the commands that a move needs. It starts no sync. */
final class TraitsProbe {

  /** Only a refusal is tested again, because a server logs each test of PSYNC. */
  private static final long RETRY_MILLIS = 2_000;

  /** The writes that hardening guides rename. The new name would reach the standby. */
  private static final List<String> WRITES =
      List.of("FLUSHALL", "FLUSHDB", "SWAPDB", "DEL", "UNLINK", "RENAME", "RESTORE", "SREM");

  private final SourceSection section;
  private final Function<HostPort, SourceConnection> servers;
  private Optional<SourceTraits> traits = Optional.empty();
  private String runId = "";
  private long retryAt;

  /** Empty until the master with that run ID has answered. */
  private Optional<String> syncRefusal = Optional.empty();

  private Optional<String> configRefusal = Optional.empty();
  private String missingWrites = "";

  TraitsProbe(SourceSection section, Function<HostPort, SourceConnection> servers) {
    this.section = section;
    this.servers = servers;
  }

  /** For the link's report. */
  Map<String, String> fields() {
    return traits.map(SourceTraits::fields).orElse(Map.of());
  }

  /** Returns the survey once the traits belong to its master. */
  CompletableFuture<SourceSurvey> complete(SourceSurvey survey) {
    Optional<SourceInfo> master = survey.infos().stream().filter(SourceInfo::isMaster).findFirst();
    if (master.isEmpty()) {
      return CompletableFuture.completedFuture(survey);
    }
    return ask(master.get(), survey)
        .thenApply(done -> {
          traits =
              Optional.of(
                  new SourceTraits(
                      Math.max(master.get().databases(), master.get().highestDatabase() + 1),
                      syncRefusal.orElse(""),
                      configRefusal.orElse(""),
                      missingWrites,
                      lowestLimit(survey),
                      section.serverLogin().isEmpty()
                          && section.supervisorLogin().isEmpty()
                          && section.tls() == null));
          return survey;
        });
  }

  private CompletableFuture<Void> ask(SourceInfo master, SourceSurvey survey) {
    SourceConnection server = servers.apply(master.address());
    boolean isNew = !runId.equals(master.field("run_id"));
    if (!isNew && survey.at() < retryAt) {
      return CompletableFuture.allOf();
    }
    runId = master.field("run_id");
    retryAt = survey.at() + RETRY_MILLIS;
    List<CompletableFuture<?>> asked = new ArrayList<>();
    if (isNew) {
      asked.add(missingWrites(server).thenAccept(names -> missingWrites = names));
    }
    if (isNew || !isAllowed(configRefusal)) {
      asked.add(
          refusal(server, List.of("CONFIG", "GET", SourceSettings.DATABASES))
              .thenAccept(why -> configRefusal = why));
    }
    if (isNew || !isAllowed(syncRefusal)) {
      asked.add(syncRefusal(survey.infos()).thenAccept(why -> syncRefusal = why));
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new));
  }

  /** One server that allows it is enough. */
  private CompletableFuture<Optional<String>> syncRefusal(List<SourceInfo> candidates) {
    return refusal(servers.apply(candidates.get(0).address()), LoginCheck.PROBE)
        .thenCompose(why ->
            isAllowed(why) || candidates.size() == 1
                ? CompletableFuture.completedFuture(why)
                : syncRefusal(candidates.subList(1, candidates.size())));
  }

  private static boolean isAllowed(Optional<String> refusal) {
    return refusal.filter(String::isEmpty).isPresent();
  }

  private static CompletableFuture<Optional<String>> refusal(
      SourceConnection server, List<String> command) {
    return server.exchange(command).thenApply(reply -> reply.map(TraitsProbe::refusalIn));
  }

  /** Before 6.2, PSYNC takes fewer arguments than the test has. */
  private static String refusalIn(RespValue reply) {
    return reply instanceof RespValue.ErrorReply error
            && !LoginCheck.PERMITTED.matcher(error.message()).lookingAt()
            && !error.message().startsWith("ERR wrong number of arguments")
        ? error.message().replaceFirst(", with args .*", "")
        : "";
  }

  private static CompletableFuture<String> missingWrites(SourceConnection server) {
    return server
        .ask(Stream.concat(Stream.of("COMMAND", "INFO"), WRITES.stream()).toArray(String[]::new))
        .thenApply(reply -> reply.map(RespClient::elements).orElse(List.of()))
        .thenApply(entries ->
            IntStream.range(0, Math.min(entries.size(), WRITES.size()))
                .filter(i -> RespClient.elements(entries.get(i)).isEmpty())
                .mapToObj(WRITES::get)
                .collect(Collectors.joining(",")));
  }

  /** Of the hard and the soft limits. */
  private static long lowestLimit(SourceSurvey survey) {
    return survey.limits().stream()
        .flatMap(limit -> Stream.of(limit.split(" ")).limit(2))
        .filter(bytes -> bytes.matches("[1-9]\\d{0,17}"))
        .mapToLong(Long::parseLong)
        .min()
        .orElse(0);
  }
}
