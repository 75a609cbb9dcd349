package io.sentinelha.cli.client;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses supervisors' JSON replies, and binds them to records. Creating an ObjectMapper would take
 * longer than the request, so this class uses only Jackson's parser and tree.
 *
 * <p>A record's component takes the key of the same name. Supervisors of other releases send fewer
 * or more keys, so unknown keys are ignored, and a key that is absent or null yields an empty
 * string, 0, false, or an empty Optional, list, map or record. A component {@code JsonNode json}
 * takes the whole object, so that --json can pass on the keys that this release does not know.
 */
public final class JsonReplies {
  private static final JsonFactory PARSERS = new JsonFactory();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The status of a large fleet has thousands of records of a few types. */
  private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

  private JsonReplies() {}

  public static <T extends Record> T read(String text, Class<T> type, String sender) {
    return bind(tree(text, sender), type);
  }

  public static <T extends Record> T bind(JsonNode json, Class<T> type) {
    return type.cast(record(json, type));
  }

  private static Object record(JsonNode json, Class<?> type) {
    Shape shape = SHAPES.computeIfAbsent(type, Shape::of);
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : shape.components()) {
      String name = component.getName();
      values.add(convert(name.equals("json") ? json : json.path(name), component.getGenericType()));
    }
    try {
      return shape.constructor().newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + type.getName(), e);
    }
  }

  private record Shape(List<RecordComponent> components, Constructor<?> constructor) {

    static Shape of(Class<?> type) {
      List<RecordComponent> components = List.of(type.getRecordComponents());
      Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return new Shape(components, constructor);
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException(e); // Every record has this constructor.
      }
    }
  }

  private static Object convert(JsonNode json, Type type) {
    if (type instanceof ParameterizedType container) {
      return container(json, container);
    } else if (type == String.class) {
      return json.asString("");
    } else if (type == long.class || type == Long.class) {
      return json.asLong(0);
    } else if (type == int.class) {
      return json.asInt(0);
    } else if (type == boolean.class) {
      return json.asBoolean(false);
    } else if (type == JsonNode.class) {
      return json;
    } else if (type instanceof Class<?> nested && nested.isRecord()) {
      return record(json, nested);
    }
    throw new IllegalArgumentException("cannot bind JSON to " + type);
  }

  private static Object container(JsonNode json, ParameterizedType type) {
    Type[] arguments = type.getActualTypeArguments();
    Type element = arguments[arguments.length - 1];
    if (type.getRawType() == Optional.class) {
      boolean isAbsent = json.isMissingNode() || json.isNull();
      return isAbsent ? Optional.empty() : Optional.of(convert(json, element));
    } else if (type.getRawType() == List.class) {
      return json.valueStream().map(item -> convert(item, element)).toList();
    } else if (type.getRawType() == Map.class) {
      Map<String, Object> map = new LinkedHashMap<>();
      json.forEachEntry((key, value) -> map.put(key, convert(value, element)));
      return Collections.unmodifiableMap(map);
    }
    throw new IllegalArgumentException("cannot bind JSON to " + type);
  }

  public static JsonNode tree(String text, String sender) {
    try (JsonParser parser = PARSERS.createParser(ObjectReadContext.empty(), text)) {
      return parser.nextToken() == null ? NODES.missingNode() : value(parser);
    } catch (JacksonException e) {
      throw new CommandFailedException(sender + " replied with invalid JSON");
    }
  }

  private static JsonNode value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = NODES.objectNode();
        while (parser.nextValue() != JsonToken.END_OBJECT) {
          object.set(parser.currentName(), value(parser));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(value(parser));
        }
        yield array;
      }
      case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
      case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      case VALUE_NULL -> NODES.nullNode();
      default -> NODES.stringNode(parser.getString());
    };
  }
}
