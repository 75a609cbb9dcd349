package io.sentinelha.cli.check;

import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.StatementReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the lines in a data server's included files that conflict with CONFIG REWRITE, which every
 * failover and every saved setting runs. It writes all settings to the main file, and never looks
 * at the included ones.
 */
final class IncludeChecks implements StatementReader.Listener {

  /** CONFIG REWRITE never writes these. */
  private static final Set<String> NOT_SAVED = Set.of("rename-command");

  private static final int DEFAULT_SAVE_POINTS = 3;

  private final StatementReader reader =
      new StatementReader(ConfigLines::read, Integer.MAX_VALUE, this);
  private final List<String> notes = new ArrayList<>();

  /** The place of each directive's last line in the main file. */
  private final Map<String, String> inMain = new HashMap<>();

  /** The same for included lines that no line of the main file follows. */
  private final Map<String, String> included = new LinkedHashMap<>();

  private Path directory = Path.of(".");

  /** The place of the first include line; empty before it. */
  private String firstInclude = "";

  private int savePoints;
  private int saveLinesBeforeInclude;

  private IncludeChecks() {}

  /** Lines for standard output. The server's own reader reports what is invalid. */
  static List<String> of(String file) {
    IncludeChecks checks = new IncludeChecks();
    checks.reader.read(Path.of(file), file, ConfigLines::read);
    checks.reportOverrides(file);
    checks.reportDroppedSavePoints();
    return checks.notes;
  }

  @Override
  public void onStatement(String file, int line, String name, List<String> arguments) {
    String place = file + ":" + line;
    String directive = name.replace("slave", "replica");
    if (directive.equals("include") && firstInclude.isEmpty()) {
      firstInclude = place;
    }
    if (directive.equals("save")) {
      // An empty argument removes the earlier points.
      int points = arguments.size() / 2;
      savePoints = points == 0 ? 0 : savePoints + points;
      saveLinesBeforeInclude += firstInclude.isEmpty() ? 1 : 0;
    }
    if (directive.equals("include") || directive.equals("dir")) {
      follow(directive, arguments);
    }
    if (directive.equals("include") || NOT_SAVED.contains(directive)) {
      return;
    }
    if (reader.openIncludes().isEmpty()) {
      inMain.put(directive, place);
      included.remove(directive);
    } else if (directive.equals("user") || directive.equals("loadmodule")) {
      notes.add(
          "warning: %s: CONFIG REWRITE copies this '%s' line into the main file, and Redis and Valkey then cannot start. Move it there%s"
              .formatted(place, directive, directive.equals("user") ? ", or to an aclfile" : ""));
    } else {
      included.put(directive, place);
    }
  }

  private void follow(String directive, List<String> arguments) {
    if (arguments.size() != 1) {
      return;
    }
    String path = ConfigTokens.toAnyText(arguments.get(0));
    try {
      if (directive.equals("dir")) { // The server changes its working directory at this line.
        directory = StatementReader.resolve(directory, path);
      } else {
        reader.include(directory, path);
      }
    } catch (InvalidValueException e) {
      return; // Reported as an error.
    }
  }

  private void reportOverrides(String file) {
    List<String> onlyIncluded = new ArrayList<>();
    included.forEach((directive, place) -> {
      if (directive.equals("replicaof")) {
        notes.add(
            "warning: "
                + place
                + ": this line undoes a promotion when Redis or Valkey restarts. Move it to the main file");
      } else if (inMain.containsKey(directive)) {
        notes.add(
            "warning: %s: %s overrides %s, so a restart undoes a saved change. Remove one of the lines"
                .formatted(place, directive, inMain.get(directive)));
      } else {
        onlyIncluded.add(directive);
      }
    });
    if (!onlyIncluded.isEmpty()) {
      notes.add(
          "note: %s: only included files set %s, so a restart undoes a change of these to their defaults"
              .formatted(file, String.join(", ", onlyIncluded)));
    }
  }

  /**
   * After an include, each save line makes Redis forget the earlier ones. CONFIG REWRITE gives
   * every save point a line, even the default ones, and appends the lines that the file lacks.
   */
  private void reportDroppedSavePoints() {
    boolean isSet = inMain.containsKey("save") || included.containsKey("save");
    int points = isSet ? savePoints : DEFAULT_SAVE_POINTS;
    if (!firstInclude.isEmpty() && points > Math.max(1, saveLinesBeforeInclude)) {
      notes.add(
          "warning: %s: after an include, Redis loads only the last 'save' line, so a restart can drop save points. Write one 'save' line for each point before this line, and delete those after it"
              .formatted(firstInclude));
    }
  }

  @Override
  public void onInvalidLine(String file, int line, String rule) {}
}
