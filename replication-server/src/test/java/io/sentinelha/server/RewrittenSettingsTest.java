package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.net.NetworkSettings;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ManualClock;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every setting that CONFIG REWRITE writes has the same value after a restart. */
final class RewrittenSettingsTest {

  private static final List<String> ODD =
      List.of(
          "",
          " ",
          "a b",
          "a  b",
          " a",
          "a ",
          "\"",
          "a\"b",
          "'a'",
          "\\",
          "a\\n",
          "\n",
          "a\nport 7",
          "\t",
          "#a",
          "a #b",
          "\u00e9 \u65e5\u672c",
          "\u0001\u007f",
          "yes",
          "no",
          "17",
          "1gb",
          "60 1000",
          "60 1000 7 1",
          "normal 1 2 3 replica 4 5 6",
          "TLSv1.3 TLSv1.2",
          "localhost 7000",
          "KEA",
          "always",
          "allchannels");

  @TempDir Path folder;

  private static Settings fresh() {
    List<CommandFamily> families = TestEngine.allFamilies();
    families.add(registry -> new NetworkSettings().register(registry.common()));
    families.add(new ProcessSettings(level -> {})::register);
    families.add(IgnoredDirectives::register);
    ManualClock clock = new ManualClock();
    DataEngine engine = new DataEngine(clock, new SplittableRandom(1), clock);
    engine.register(families);
    return engine.settings();
  }

  private static Map<String, String> values(Settings settings) {
    Map<String, String> values = new TreeMap<>();
    for (Setting setting : settings.all()) {
      values.put(setting.name(), setting.get() + "\n" + setting.lines());
    }
    return values;
  }

  /** Sets this value on every setting that accepts it, and returns their number. */
  private static int setAll(Settings settings, String value) {
    int taken = 0;
    for (Setting setting : settings.all()) {
      if (!setting.name().equals("rename-command") && !setting.name().equals("user")) {
        try {
          if (setting.isFixed()) {
            settings.load(setting.name(), List.of(value));
          } else {
            settings.change(Map.of(setting.name(), value));
          }
          taken++;
        } catch (Settings.RefusedException e) {
          assertThat(e.reason()).isNotEmpty();
        }
      }
    }
    return taken;
  }

  @Test
  @Slow
  void everySettingIsReadAgainAsItWas() throws Exception {
    List<String> all = new ArrayList<>(ODD);
    for (String name : ODD.subList(1, 18)) {
      all.add(Files.createDirectories(folder.resolve("in" + name)).toString());
    }
    for (String value : all) {
      Settings before = fresh();
      assertThat(setAll(before, value)).as(value).isPositive();
      Path file = folder.resolve("redis.conf");
      Files.writeString(file, "# mine\n");
      ServerConfig.of(List.of(file.toString())).store().rewrite(before);

      Settings after = fresh();
      ServerConfig.of(List.of(file.toString())).apply(after);

      assertThat(values(after))
          .as("'%s', by way of %s", value, Files.readString(file))
          .isEqualTo(values(before));
    }
  }
}
