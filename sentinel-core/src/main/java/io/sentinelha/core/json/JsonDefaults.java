package io.sentinelha.core.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Configures Jackson with the defaults and limits of Jackson 2, which earlier releases use. They
 * decide the order of keys, the escapes, and which input is accepted.
 */
public final class JsonDefaults {

  private static final int MAX_DEPTH = 1_000;
  private static final int MAX_STRING_LENGTH = 20_000_000;

  private JsonDefaults() {}

  public static JsonFactoryBuilder factory() {
    return JsonFactory.builderWithJackson2Defaults()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(MAX_DEPTH)
                .maxStringLength(MAX_STRING_LENGTH)
                .build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
  }

  public static JsonMapper.Builder mapper() {
    return JsonMapper.builder(factory().build()).configureForJackson2();
  }
}
