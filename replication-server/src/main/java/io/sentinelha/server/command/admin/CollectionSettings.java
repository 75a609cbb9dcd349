package io.sentinelha.server.command.admin;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.EncodingLimits;

/**
 * Registers the directives that limit compact encodings, such as {@code set-max-intset-entries}.
 */
public final class CollectionSettings {
  private final LongSetting hashEntries = limit("hash-max-listpack-entries", 512);
  private final LongSetting hashValue =
      LongSetting.memory("hash-max-listpack-value", 64, 0, Long.MAX_VALUE);
  private final LongSetting setIntegers = limit("set-max-intset-entries", 512);
  private final LongSetting zsetEntries = limit("zset-max-listpack-entries", 128);
  private final LongSetting zsetValue =
      LongSetting.memory("zset-max-listpack-value", 64, 0, Long.MAX_VALUE);
  private final LongSetting listSize =
      LongSetting.of("list-max-listpack-size", -2, Integer.MIN_VALUE, Integer.MAX_VALUE);

  private static LongSetting limit(String name, long value) {
    return LongSetting.of(name, value, 0, Long.MAX_VALUE);
  }

  public void register(DataCommandRegistry registry) {
    for (LongSetting setting :
        new LongSetting[] {hashEntries, hashValue, zsetEntries, zsetValue, listSize}) {
      setting.alias(setting.name().replace("listpack", "ziplist"));
    }
    EncodingLimits forms = registry.engine().encodingLimits();
    for (LongSetting setting :
        new LongSetting[] {hashEntries, hashValue, setIntegers, zsetEntries, zsetValue, listSize}) {
      setting.onChange(() -> apply(forms));
      registry.setting(setting);
    }
    apply(forms);
  }

  private void apply(EncodingLimits forms) {
    forms.hash(hashEntries.value(), hashValue.value());
    forms.set(setIntegers.value());
    forms.zset(zsetEntries.value(), zsetValue.value());
    forms.list((int) listSize.value());
  }
}
