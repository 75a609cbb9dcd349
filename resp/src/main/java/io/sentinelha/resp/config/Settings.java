package io.sentinelha.resp.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The registry of a server's settings, with lookup by name and atomic multi-setting changes. */
public final class Settings {

  /** Thrown when a change is rejected. No setting was changed. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;
    private final String name;

    RefusedException(String name, String reason) {
      super(reason, null, false, false);
      this.name = name;
    }

    /** The name of the rejected setting. */
    public String name() {
      return name;
    }

    /** The message for the user. */
    public String reason() {
      return String.valueOf(getMessage());
    }
  }

  private final Map<String, Setting> byName = new TreeMap<>();

  private final List<Setting> all = new ArrayList<>();

  public <S extends Setting> S add(S setting) {
    List<String> names = new ArrayList<>(setting.aliases());
    names.add(setting.name());
    for (String name : names) {
      if (byName.put(name, setting) != null) {
        throw new IllegalStateException("two settings are called " + name);
      }
    }
    setting.recordDefault();
    all.add(setting);
    return setting;
  }

  /** Finds a setting by name or alias, ignoring case. */
  public @Nullable Setting find(String name) {
    return byName.get(name.toLowerCase(Locale.ROOT));
  }

  /** All settings in declaration order. */
  public List<Setting> all() {
    return List.copyOf(all);
  }

  /** All names and aliases, sorted. */
  public Set<String> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  /** Applies a configuration line at startup. Immutable settings are accepted here. */
  public void load(String name, List<String> words) throws RefusedException {
    Setting setting = find(name);
    if (setting == null) {
      throw new RefusedException(name, "unknown directive");
    }
    if (!setting.takes(words.size())) {
      throw new RefusedException(name, "wrong number of arguments");
    }
    try {
      setting.setWords(words);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(name, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Changes several settings, or none if one is rejected. Listeners run after all values are set,
   * because settings may depend on each other.
   */
  public void change(Map<String, String> values) throws RefusedException {
    Map<Setting, String> before = new LinkedHashMap<>();
    Map<String, Setting> changed = new LinkedHashMap<>();
    for (Map.Entry<String, String> entry : values.entrySet()) {
      Setting setting = find(entry.getKey());
      if (setting == null) {
        throw new RefusedException(entry.getKey(), "unknown directive");
      }
      before.put(setting, setting.get());
      changed.put(entry.getKey(), setting);
      try {
        setting.parse(entry.getValue());
      } catch (IllegalArgumentException e) {
        before.forEach(Setting::parse);
        throw new RefusedException(entry.getKey(), String.valueOf(e.getMessage()));
      }
    }
    for (Map.Entry<String, Setting> entry : changed.entrySet()) {
      try {
        entry.getValue().notifyListeners();
      } catch (IllegalArgumentException e) {
        before.forEach(Setting::parse);
        before.keySet().forEach(Settings::notifyRollback);
        throw new RefusedException(entry.getKey(), String.valueOf(e.getMessage()));
      }
    }
  }

  private static void notifyRollback(Setting setting) {
    try {
      setting.notifyListeners();
    } catch (IllegalArgumentException e) {
      // The old value is unusable too (its file may be gone). The listener keeps its state,
      // and the caller reports why the new value was rejected.
    }
  }
}
