package io.sentinelha.core.membership;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.ClusterMessage;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.RosterChange;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON mapping of {@code quorum.roster} values, for the cluster file and the bus. Keys are the
 * names of record components; unknown keys from later releases are ignored.
 */
final class ClusterJson {

  static final JsonMapper MAPPER = mapper();

  private ClusterJson() {}

  private static JsonMapper mapper() {
    SimpleModule values = new SimpleModule();
    values.addSerializer(Optional.class, new WriteOptional());
    values.addDeserializer(Optional.class, new ReadOptional(null));
    JsonMapper mapper =
        JsonMapper.builder()
            .addModule(values)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(MapperFeature.AUTO_DETECT_GETTERS, MapperFeature.AUTO_DETECT_IS_GETTERS)
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .addMixIn(ClusterMessage.class, Kind.class)
            .addMixIn(RosterChange.class, Kind.class)
            .addMixIn(Epoch.class, AsNumber.class)
            .addMixIn(NodeName.class, AsText.class)
            .build();
    // The names are part of the wire format and the cluster file.
    mapper.registerSubtypes(
        new NamedType(ClusterMessage.Prepare.class, "prepare"),
        new NamedType(ClusterMessage.Promise.class, "promise"),
        new NamedType(ClusterMessage.Accept.class, "accept"),
        new NamedType(ClusterMessage.Accepted.class, "accepted"),
        new NamedType(ClusterMessage.Refused.class, "refused"),
        new NamedType(ClusterMessage.Agreed.class, "agreed"),
        new NamedType(ClusterMessage.Install.class, "install"),
        new NamedType(ClusterMessage.Heartbeat.class, "beat"),
        new NamedType(ClusterMessage.Probe.class, "hail"),
        new NamedType(ClusterMessage.ProbeReply.class, "present"),
        new NamedType(ClusterMessage.JoinRequest.class, "ask"),
        new NamedType(ClusterMessage.JoinOffer.class, "welcome"),
        new NamedType(ClusterMessage.JoinRefused.class, "sorry"),
        new NamedType(ClusterMessage.JoinReady.class, "ready"),
        new NamedType(RosterChange.Bootstrap.class, "found"),
        new NamedType(RosterChange.Add.class, "add"),
        new NamedType(RosterChange.Remove.class, "remove"),
        new NamedType(RosterChange.AddVoter.class, "count"),
        new NamedType(RosterChange.RemoveVoter.class, "forget"),
        new NamedType(RosterChange.UpdateSettings.class, "share"));
    return mapper;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  private interface Kind {}

  private abstract static class AsNumber {
    @JsonCreator
    @SuppressWarnings("UnusedVariable") // Mirrors the constructor of Epoch.
    AsNumber(long value) {}

    @JsonValue
    abstract long value();
  }

  private abstract static class AsText {
    @JsonCreator
    static NodeName parse(String text) {
      return NodeName.parse(text);
    }

    @Override
    @JsonValue
    public abstract String toString();
  }

  /** Writes an empty Optional as {@code null}. */
  @SuppressWarnings("rawtypes")
  private static final class WriteOptional extends JsonSerializer<Optional> {
    @Override
    public void serialize(Optional value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      if (value.isPresent()) {
        provider.defaultSerializeValue(value.get(), out);
      } else {
        out.writeNull();
      }
    }
  }

  private static final class ReadOptional extends JsonDeserializer<Optional<?>>
      implements ContextualDeserializer {
    private final @Nullable JavaType content;

    ReadOptional(@Nullable JavaType content) {
      this.content = content;
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) {
      JavaType type =
          context.getContextualType() != null ? context.getContextualType() : property.getType();
      return new ReadOptional(type.containedTypeOrUnknown(0));
    }

    @Override
    public Optional<?> deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      return Optional.of(context.readValue(in, content));
    }

    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
      return Optional.empty();
    }

    @Override
    public Optional<?> getAbsentValue(DeserializationContext context) {
      return Optional.empty();
    }
  }
}
