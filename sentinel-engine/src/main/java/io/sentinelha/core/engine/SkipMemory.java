package io.sentinelha.core.engine;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a supervisor saves about errors on replicas, because CONFIG RESETSTAT and a restart clear a
 * server's own counters.
 *
 * <pre>
 * harmless=COMMAND
 * errors=ADDRESS,RUN_ID,SETTLED,GAP_END[,CAUSE...]
 * </pre>
 *
 * @param harmless the commands that have failed on a master too, as {@link ModuleErrors} names them
 */
public record SkipMemory(List<String> harmless, List<Errors> servers) {

  public static final SkipMemory NONE = new SkipMemory(List.of(), List.of());

  /** The cause of the errors that a process has had while it loaded its append-only file. */
  public static final String FILE = "file";

  private static final String HARMLESS = "harmless=";
  private static final String ERRORS = "errors=";
  private static final Pattern NAME = Pattern.compile("[\\w.@-]{1,80}");
  private static final Pattern RECORD =
      Pattern.compile("([^,]+),(\\p{Alnum}{1,40}),(-?\\d{1,18}),(\\d{1,18})(?:,(.+))?");
  private static final int MAX_HARMLESS = 128;

  /**
   * One process that has had errors, or the data of one that has.
   *
   * @param settled its count of errors, less the failed calls of modules, when its data was last
   *     known to be complete
   * @param gapEnd the first offset after the full sync that has ended its last gap, while an older
   *     file may be on its disk; otherwise 0
   * @param causes of the errors since it was complete
   */
  public record Errors(
      Endpoint address, String runId, long settled, long gapEnd, List<String> causes) {
    public Errors {
      causes = List.copyOf(causes);
    }
  }

  public SkipMemory {
    harmless =
        List.copyOf(harmless.subList(Math.max(0, harmless.size() - MAX_HARMLESS), harmless.size()));
    servers = List.copyOf(servers);
  }

  public Optional<Errors> of(Endpoint address) {
    return servers.stream().filter(errors -> errors.address.equals(address)).findFirst();
  }

  public boolean showGap(Errors errors) {
    return !errors.causes.stream().allMatch(this::excuses);
  }

  /** A file repeats a module's failed command at each start, and no statistics show that. */
  public boolean excuses(String cause) {
    return cause.equals(FILE) ? !harmless.isEmpty() : harmless.contains(cause);
  }

  List<String> fields() {
    return Stream.concat(
            harmless.stream().map(command -> HARMLESS + command),
            servers.stream().map(errors -> ERRORS + format(errors)))
        .toList();
  }

  private static String format(Errors errors) {
    String head = errors.address + "," + errors.runId + "," + errors.settled + "," + errors.gapEnd;
    return errors.causes.isEmpty() ? head : head + "," + String.join(",", errors.causes);
  }

  /** A field that is unknown or malformed is skipped. */
  static SkipMemory parse(List<String> fields) {
    return new SkipMemory(
        NamedFields.values(fields, HARMLESS).filter(NAME.asMatchPredicate()).toList(),
        NamedFields.values(fields, ERRORS).flatMap(text -> errors(text).stream()).toList());
  }

  private static Optional<Errors> errors(String text) {
    Matcher parts = RECORD.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    List<String> causes =
        parts.group(5) == null ? List.of() : List.of(parts.group(5).split(",", -1));
    return Endpoint.parse(parts.group(1))
        .filter(_ -> causes.stream().allMatch(NAME.asMatchPredicate()))
        .map(at ->
            new Errors(
                at,
                parts.group(2),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                causes));
  }
}
