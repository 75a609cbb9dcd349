package io.sentinelha.core.recorder;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes recorded inputs to JSON without the engine's Java types, so that a recording stays
 * readable however those types change.
 *
 * <p>A schema is text with one definition per line. The first one is the union of all inputs.
 *
 * <pre>
 * NAME record FIELD:TYPE...    the fields in order
 * NAME enum CONSTANT...        the index of a constant
 * NAME union NAME...           the index of a member, then that member
 *
 * TYPE = number | flag | text | NAME | optional/TYPE | list/TYPE | map/KEY/TYPE
 *      | shared/TYPE           written once, then referred to by number
 *      | each/FIELD/TYPE       repeated as often as an earlier field says or has elements
 * </pre>
 *
 * <p>A segment of format 3 contains its schema. Those of formats 1 and 2 are resources that must
 * never change; they also define {@code Checkpoint}.
 */
final class RecordingSchema {

  /** A member of a union: its simple name and its content. */
  record Value(String name, JsonNode fields) {}

  private record Definition(String kind, List<String> members) {}

  /** Resources by the fingerprint in the header; a later one overrides an earlier one. */
  private static final Map<Integer, List<String>> RELEASED =
      Map.of(
          0x4d4ee60e, List.of("format-1.schema"),
          0x3771285b, List.of("format-1.schema", "format-1-jdk25.schema"),
          0x9715d455, List.of("format-2.schema"));

  private static final int MAX_DEPTH = 100;
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final Map<String, Definition> definitions = new LinkedHashMap<>();
  private final boolean isFrozen;

  private RecordingSchema(String text, boolean isFrozen) {
    this.isFrozen = isFrozen;
    for (String line : text.lines().filter(l -> !l.startsWith("#")).toList()) {
      List<String> tokens = List.of(line.split(" "));
      definitions.put(
          tokens.get(0), new Definition(tokens.get(1), tokens.subList(2, tokens.size())));
    }
  }

  static RecordingSchema parse(String text) {
    return new RecordingSchema(text, false);
  }

  /** The schema of format 1 or 2; empty if no release had this fingerprint. */
  static Optional<RecordingSchema> released(int fingerprint) {
    return Optional.ofNullable(RELEASED.get(fingerprint))
        .map(names -> names.stream().map(RecordingSchema::resource).collect(Collectors.joining()))
        .map(text -> new RecordingSchema(text, true));
  }

  private static String resource(String name) {
    try (InputStream in =
        Objects.requireNonNull(RecordingSchema.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Value readInput(RecordInput in) {
    Value input = member(definitions.values().iterator().next(), in, 0);
    if (isFrozen && input.name().equals("Set")) {
      redactDigits((ArrayNode) input.fields().path("options"));
    }
    return input;
  }

  /**
   * Format 1 recorded every number in SENTINEL SET, including a password of digits. A number is
   * listed only as the value of an option other than auth-pass; misspelt options were redacted.
   */
  private static void redactDigits(ArrayNode options) {
    for (int i = 0; i < options.size(); i++) {
      String option = options.path(i - 1).asString("");
      boolean isSetting = option.matches("(?i)(?!auth-pass)[a-z][a-z-]*");
      if (!isSetting && options.path(i).asString("").matches("-?\\d+")) {
        options.set(i, "redacted");
      }
    }
  }

  JsonNode readCheckpoint(RecordInput in) {
    return named("Checkpoint", in, 0);
  }

  /**
   * @param earlier the fields of the enclosing record that have been read
   */
  private JsonNode read(String type, RecordInput in, JsonNode earlier, int depth) {
    if (depth > MAX_DEPTH) {
      throw new CorruptRecordingException("the schema is nested too deeply");
    }
    String rest = after(type, '/');
    return switch (before(type, '/')) {
      case "number" -> JSON.numberNode(in.number());
      case "flag" -> JSON.booleanNode(in.index(2) == 1);
      case "text" -> JSON.stringNode(in.text());
      case "optional" -> in.index(2) == 1 ? read(rest, in, earlier, depth + 1) : JSON.nullNode();
      case "shared" -> (JsonNode) in.shared(() -> read(rest, in, earlier, depth + 1));
      case "list" -> repeat(in.length(), rest, in, depth);
      case "each" -> {
        JsonNode field = earlier.path(before(rest, '/'));
        int count = field.isArray() ? field.size() : Math.min(field.asInt(0), in.remaining());
        yield repeat(count, after(rest, '/'), in, depth);
      }
      case "map" -> {
        ObjectNode map = JSON.objectNode();
        for (int left = in.length(); left > 0; left--) {
          JsonNode key = read(before(rest, '/'), in, earlier, depth + 1);
          map.set(
              key.isString() ? key.stringValue() : key.toString(),
              read(after(rest, '/'), in, earlier, depth + 1));
        }
        yield map;
      }
      default -> named(type, in, depth);
    };
  }

  private JsonNode repeat(int count, String type, RecordInput in, int depth) {
    ArrayNode elements = JSON.arrayNode();
    for (int i = 0; i < count; i++) {
      elements.add(read(type, in, JSON.missingNode(), depth + 1));
    }
    return elements;
  }

  private JsonNode named(String name, RecordInput in, int depth) {
    Definition definition = definitions.get(name);
    if (definition == null) {
      throw new CorruptRecordingException("the schema does not define " + name);
    }
    List<String> members = definition.members();
    return switch (definition.kind()) {
      case "enum" -> JSON.stringNode(members.get(in.index(members.size())));
      case "union" -> {
        Value member = member(definition, in, depth);
        yield JSON.objectNode().set(member.name(), member.fields());
      }
      case "record" -> {
        ObjectNode fields = JSON.objectNode();
        for (String field : members) {
          fields.set(before(field, ':'), read(after(field, ':'), in, fields, depth + 1));
        }
        // A wrapper such as LinkId is shown as its value.
        yield members.equals(List.of("value:number")) ? fields.path("value") : fields;
      }
      default ->
          throw new CorruptRecordingException(
              "the schema has an unknown kind " + definition.kind());
    };
  }

  private Value member(Definition union, RecordInput in, int depth) {
    String name = union.members().get(in.index(union.members().size()));
    JsonNode fields = read(name, in, JSON.missingNode(), depth + 1);
    return new Value(name.substring(name.lastIndexOf('.') + 1), fields);
  }

  private static String before(String text, char separator) {
    int at = text.indexOf(separator);
    return at < 0 ? text : text.substring(0, at);
  }

  private static String after(String text, char separator) {
    return text.substring(text.indexOf(separator) + 1);
  }
}
