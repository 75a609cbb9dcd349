package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a supervisor would start with, from all of its files. Reading it changes nothing.
 *
 * @param config its ID is empty if the supervisor has never run
 * @param text the same as one file, with includes and saved state in place
 */
public record EffectiveConfig(SentinelConfig config, ConfigText text) {

  /** Files and directories that the configuration names need not exist on this host. */
  public static EffectiveConfig read(ConfigSource source) throws ConfigException {
    ConfigInputs sources = ConfigInputs.open(source, LockKeepingFileOps.INSTANCE);
    ConfigReader.Loaded loaded = new ConfigReader(sources).read(true);
    SentinelConfig config = SentinelConfig.of(loaded.result(), () -> ParsedConfig.NO_ID);
    DurableState state;
    try {
      VoteFile votes = new VoteFile(sources.files(), sources.auxiliaryFile(VoteFile.SUFFIX));
      state = votes.applyTo(config.state());
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name() + VoteFile.SUFFIX, IoReason.unreadable(e));
    }
    List<String> lines = withIncludes(sources, loaded.lines());
    List<ConfigStatement> statements =
        sources.expander().expand(sources.name(), lines, false, List.of()).statements();
    List<StateLines.StateLine> stateLines = new ArrayList<>(StateLines.of(state));
    stateLines.removeIf(
        line -> line.slot().directive().equals("myid") && state.myId().equals(ParsedConfig.NO_ID));
    var input =
        new ConfigRewriter.Input(
            lines, statements, Set.of(), Set.of(), loaded.server(), Map.of(), true);
    return new EffectiveConfig(
        config.withState(state), new ConfigText(ConfigRewriter.rewrite(input, stateLines)));
  }

  /** Whether both belong to one supervisor, and this one has seen a later epoch. */
  public boolean isLaterThan(EffectiveConfig other) {
    DurableState state = other.config.state();
    return config.state().myId().equals(state.myId())
        && config.state().currentEpoch().isAfter(state.currentEpoch());
  }

  /** The main file's lines, with the statements of other sources where they take effect. */
  private static List<String> withIncludes(ConfigInputs sources, List<String> main) {
    List<String> lines = new ArrayList<>();
    int next = 0;
    for (ConfigStatement statement :
        sources.expander().expand(sources.name(), main, false, sources.appendices()).statements()) {
      if (!statement.isExternal()) {
        lines.addAll(main.subList(next, statement.mainLine()));
        next = statement.mainLine() + 1;
      }
      if (!statement.name().equals("include")) {
        List<String> words = new ArrayList<>(statement.arguments());
        words.add(0, statement.name());
        lines.add(
            statement.isExternal() ? ConfigTokens.join(words) : main.get(statement.mainLine()));
      }
    }
    main.stream().skip(next).filter(ConfigLines::isBlankOrComment).forEach(lines::add);
    return lines;
  }
}
