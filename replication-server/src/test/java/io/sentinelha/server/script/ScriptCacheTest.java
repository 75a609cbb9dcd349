package io.sentinelha.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ScriptCacheTest {

  private static final String PADDING = " ".repeat(100_000);

  private final List<String> compilations = new ArrayList<>();
  private final ScriptCache cache =
      new ScriptCache((sha, source) -> {
        compilations.add(sha);
        return new CompiledScript(sha, arguments -> LuaValues.results(), Set.of(), false);
      });

  private void evaluateOthers(long bytes, Runnable afterEach) {
    for (int i = 0; i <= bytes / PADDING.length(); i++) {
      cache.evaluate("return " + i + PADDING);
      afterEach.run();
    }
  }

  @Test
  void unusedScriptIsRecompiled() {
    String sha = cache.evaluate("return 'first'").name();
    evaluateOthers(ScriptCache.COMPILED_BYTES, () -> {});

    assertThat(cache.find(sha).map(CompiledScript::name)).contains(sha);
    assertThat(compilations).filteredOn(sha::equals).hasSize(2);
  }

  @Test
  void aScriptInUseStaysKnownAndCompiled() {
    String sha = cache.evaluate("return 'busy'").name();
    evaluateOthers(ScriptCache.EVALUATED_BYTES, () -> assertThat(cache.find(sha)).isPresent());

    assertThat(compilations).containsOnlyOnce(sha);
  }

  @Test
  @Slow
  void onlyScriptsSentByEvalAloneAreEvicted() {
    String evaluated = cache.evaluate("return 'evaluated'").name();
    String both = cache.evaluate("return 'both'").name();
    cache.load("return 'both'");
    assertThat(cache.size()).isEqualTo(2);
    long before = cache.bytes();
    evaluateOthers(2 * ScriptCache.EVALUATED_BYTES, () -> {});

    assertThat(cache.source(evaluated)).isEmpty();
    assertThat(cache.find(both)).isPresent();
    assertThat(cache.bytes()).isLessThan(before + ScriptCache.EVALUATED_BYTES);
  }
}
