package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.migration.StateRevision1;
import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.StandbyText;
import io.sentinelha.quorum.view.ViewText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the state file as JSON:
 *
 * <pre>{@code
 * {
 *   "format" : "sentinel-ha-state",
 *   "version" : 1,
 *   "revision" : 2,
 *   "primaries" : {
 *     "orders" : {
 *       "min-replicas-to-write" : { "value" : [ [ "1" ] ], "over" : [ [ "0" ] ] }
 *     }
 *   }
 * }
 * }</pre>
 *
 * <p>The keys below {@code stock} are the components of {@link StockMemory}. Renaming one of those
 * needs a new revision.
 */
final class StateFileJson {

  private static final String FORMAT = "sentinel-ha-state";

  /** An earlier release refuses another version, but starts on another revision. */
  private static final int VERSION = 1;

  private static final int REVISION = 2;
  private static final String REQUIREPASS_HASH = "requirepass-sha256";
  private static final String REMEDY =
      "; restore the file, or delete it, which loses what was set at run time";

  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  // A password that is not UTF-8 has unpaired surrogates, which need escapes.
                  .highestNonEscapedChar(Character.MIN_SURROGATE - 1)
                  .build())
          .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
          .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private StateFileJson() {}

  static byte[] write(StateFileContent stateFile) {
    ObjectNode root = MAPPER.createObjectNode();
    root.put("format", FORMAT);
    root.put("version", VERSION);
    root.put("revision", REVISION);
    putUnlessEmpty(root, "server", MAPPER.valueToTree(stateFile.server()));
    putUnlessEmpty(root, "sentinel", MAPPER.valueToTree(stateFile.sentinel()));
    putUnlessEmpty(root, "primaries", MAPPER.valueToTree(stateFile.masters()));
    putUnlessEmpty(root, "removed", MAPPER.valueToTree(stateFile.removed()));
    ObjectNode views = MAPPER.createObjectNode();
    stateFile.views().forEach((master, view) -> views.put(master, view.toString()));
    putUnlessEmpty(root, "views", views);
    writeRoles(root, stateFile.roles());
    putUnlessEmpty(root, "stock", MAPPER.valueToTree(stateFile.stock()));
    ObjectNode lines = MAPPER.createObjectNode();
    stateFile.lineChanges().forEach((master, line) -> lines.put(master, line.toString()));
    putUnlessEmpty(root, "changed-lines", lines);
    ObjectNode copies = MAPPER.createObjectNode();
    stateFile
        .copies()
        .forEach((master, saved) -> {
          ObjectNode nodes = copies.putObject(master);
          saved.forEach((node, copy) -> writeCopy(nodes.putObject(node.toString()), copy));
        });
    putUnlessEmpty(root, "copies", copies);
    stateFile.requirePassHash().ifPresent(hash -> root.put(REQUIREPASS_HASH, hash));
    String text = MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(root);
    return (text + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static void writeCopy(ObjectNode node, SavedCopy copy) {
    node.put("state", copy.state().wireName());
    if (!copy.runId().isEmpty()) {
      node.put("run-id", copy.runId());
    }
    if (!copy.replicationId().isEmpty()) {
      node.put("replication-id", copy.replicationId());
    }
  }

  /**
   * A standby's memory has the form in which supervisors exchange it. No peer could restore its
   * generation, which guards a promoted site, so it must survive a return to the last release.
   */
  private static void writeRoles(ObjectNode root, Map<String, SavedRole> saved) {
    ObjectNode roles = MAPPER.createObjectNode();
    ObjectNode memories = MAPPER.createObjectNode();
    saved.forEach((master, role) -> {
      roles.put(master, role.toString());
      if (!role.memory().equals(StandbyMemory.NONE)) {
        memories.put(master, StandbyText.format(role.memory()));
      }
    });
    putUnlessEmpty(root, "roles", roles);
    putUnlessEmpty(root, "marks", memories);
  }

  private static void putUnlessEmpty(ObjectNode parent, String field, JsonNode child) {
    if (!child.isEmpty()) {
      parent.set(field, child);
    }
  }

  /**
   * Parses a state file.
   *
   * @param name the path, for messages
   * @throws ConfigException if the content is not in the format of {@link #write}
   */
  static StateFileContent read(String name, byte[] content) throws ConfigException {
    try {
      return new Parser(name).parse(MAPPER.readTree(content));
    } catch (JacksonIOException e) {
      throw ConfigException.ofFile(name, "cannot be read: " + e.getCause());
    } catch (JacksonException e) {
      int line = e.getLocation() == null ? 0 : Math.max(e.getLocation().getLineNr(), 0);
      int column = e.getLocation() == null ? 0 : Math.max(e.getLocation().getColumnNr(), 0);
      String rule =
          "is not JSON at column " + column + " (" + e.getOriginalMessage() + ")" + REMEDY;
      throw new ConfigException(List.of(Problem.ofLine(new Origin(name, line), rule)));
    }
  }

  /** Validates the JSON structure while converting it. */
  private record Parser(String name) {

    StateFileContent parse(JsonNode root) throws ConfigException {
      require(root.path("format").asString("").equals(FORMAT), "\"format\" is not " + FORMAT);
      require(
          root.path("version").isInt() && root.path("version").intValue() == VERSION,
          "\"version\" is not " + VERSION + ": another release wrote it");
      Map<String, Map<String, Replacement>> masters = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> entry : fieldsOf(root.path("primaries"), "primaries")) {
        masters.put(entry.getKey(), replacements(entry.getValue(), entry.getKey()));
      }
      return new StateFileContent(
          replacements(root.path("server"), "server"),
          replacements(root.path("sentinel"), "sentinel"),
          masters,
          texts(root.path("removed"), "removed"),
          parsed(root, "views", "a view", ViewText::view),
          roles(root),
          parsed(root, "changed-lines", "a stage and an address", LineChange::parse),
          stock(root),
          copies(root.path("copies")),
          Optional.ofNullable(root.path(REQUIREPASS_HASH).stringValue(null)));
    }

    private Map<String, SavedRole> roles(JsonNode root) throws ConfigException {
      Map<String, SavedRole> roles = parsed(root, "roles", "a role record", SavedRole::parse);
      Map<String, StandbyMemory> memories =
          parsed(root, "marks", "a list of marks", StandbyText::parse);
      roles.replaceAll(
          (master, role) -> role.with(memories.getOrDefault(master, StandbyMemory.NONE)));
      roles.values().removeIf(SavedRole.NONE::equals);
      return roles;
    }

    private Map<String, StockMemory> stock(JsonNode root) throws ConfigException {
      if (root.has("revision")) {
        return bound(root, "stock", StockMemory.class);
      }
      Map<String, String> marks = parsed(root, "marks", "text", Optional::of);
      Map<String, String> fields = parsed(root, "stock-groups", "text", Optional::of);
      Map<String, StockMemory> stock = new LinkedHashMap<>();
      Stream.concat(marks.keySet().stream(), fields.keySet().stream())
          .forEach(master ->
              StateRevision1.stock(marks.getOrDefault(master, ""), fields.getOrDefault(master, ""))
                  .filter(memory -> !memory.equals(StockMemory.NONE))
                  .ifPresent(memory -> stock.put(master, memory)));
      return stock;
    }

    private <T> Map<String, T> bound(JsonNode root, String key, Class<T> type)
        throws ConfigException {
      Map<String, T> values = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> entry : fieldsOf(root.path(key), key)) {
        String where = "\"" + key + "." + entry.getKey() + "\"";
        require(entry.getValue().isObject(), where + " is not an object");
        try {
          values.put(entry.getKey(), MAPPER.treeToValue(entry.getValue(), type));
        } catch (JacksonException e) {
          String path =
              e.getPath().stream()
                  .map(JacksonException.Reference::getPropertyName)
                  .filter(Objects::nonNull)
                  .collect(Collectors.joining("."));
          require(false, where + " has no valid \"" + path + "\"");
        }
      }
      return values;
    }

    private Map<String, Map<Endpoint, SavedCopy>> copies(JsonNode masters) throws ConfigException {
      Map<String, Map<Endpoint, SavedCopy>> copies = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> master : fieldsOf(masters, "copies")) {
        String where = "copies." + master.getKey();
        Map<Endpoint, SavedCopy> nodes = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> node : fieldsOf(master.getValue(), where)) {
          Optional<Endpoint> address = Endpoint.parse(node.getKey());
          require(address.isPresent(), "\"" + where + "\" has a key that is not an address");
          nodes.put(address.orElseThrow(), copy(node.getValue(), where + "." + node.getKey()));
        }
        copies.put(master.getKey(), nodes);
      }
      return copies;
    }

    private SavedCopy copy(JsonNode node, String where) throws ConfigException {
      Optional<CopyState> state = CopyState.named(node.path("state").asString(""));
      require(state.isPresent(), "\"" + where + ".state\" is not the state of a copy");
      return new SavedCopy(
          state.orElseThrow(),
          node.path("run-id").asString(""),
          node.path("replication-id").asString(""));
    }

    private <T> Map<String, T> parsed(
        JsonNode root, String key, String kind, Function<String, Optional<T>> parser)
        throws ConfigException {
      Map<String, T> values = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> entry : fieldsOf(root.path(key), key)) {
        // The empty string is valid under some keys, so null must not be read as one.
        JsonNode text = entry.getValue();
        Optional<T> value = parser.apply(text.isNull() ? "null" : text.asString(""));
        require(value.isPresent(), "\"" + key + "." + entry.getKey() + "\" is not " + kind);
        values.put(entry.getKey(), value.orElseThrow());
      }
      return values;
    }

    private Map<String, Replacement> replacements(JsonNode node, String where)
        throws ConfigException {
      Map<String, Replacement> values = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> entry : fieldsOf(node, where)) {
        String path = where + "." + entry.getKey();
        List<List<String>> value = lines(entry.getValue().path("value"), path + ".value");
        List<List<String>> over = lines(entry.getValue().path("over"), path + ".over");
        values.put(entry.getKey(), new Replacement(value, over));
      }
      return values;
    }

    private List<Map.Entry<String, JsonNode>> fieldsOf(JsonNode node, String where)
        throws ConfigException {
      require(node.isObject() || node.isMissingNode(), "\"" + where + "\" is not an object");
      return List.copyOf(node.properties());
    }

    private List<List<String>> lines(JsonNode node, String where) throws ConfigException {
      require(node.isArray(), "\"" + where + "\" is not a list of lists");
      List<List<String>> lines = new ArrayList<>();
      for (JsonNode line : node) {
        require(line.isArray(), "\"" + where + "\" is not a list of lists");
        lines.add(texts(line, where));
      }
      return lines;
    }

    private List<String> texts(JsonNode node, String where) throws ConfigException {
      require(node.isArray() || node.isMissingNode(), "\"" + where + "\" is not a list");
      List<String> texts = new ArrayList<>();
      for (JsonNode text : node) {
        require(text.isString(), "\"" + where + "\" contains a value that is not a string");
        texts.add(text.stringValue());
      }
      return texts;
    }

    private void require(boolean holds, String fault) throws ConfigException {
      if (!holds) {
        throw ConfigException.ofFile(name, "is damaged: " + fault + REMEDY);
      }
    }
  }
}
