package io.sentinelha.core.membership;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.ClusterMessage;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.RosterChange;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

/**
 * The JSON mapping of {@code quorum.roster} values, for the cluster file and the bus. Keys are the
 * names of record components; unknown keys from later releases are ignored. An empty Optional is
 * {@code null}.
 */
final class ClusterJson {

  static final JsonMapper MAPPER = mapper();

  private ClusterJson() {}

  private static JsonMapper mapper() {
    return JsonMapper.builder()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
        .annotationIntrospector(new RequiredPrimitives())
        .changeDefaultVisibility(visible ->
            visible
                .withGetterVisibility(Visibility.NONE)
                .withIsGetterVisibility(Visibility.NONE)
                .withFieldVisibility(Visibility.ANY))
        .addMixIn(ClusterMessage.class, Kind.class)
        .addMixIn(RosterChange.class, Kind.class)
        .addMixIn(Epoch.class, AsNumber.class)
        .addMixIn(NodeName.class, AsText.class)
        // The names are part of the wire format and the cluster file.
        .registerSubtypes(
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
            new NamedType(RosterChange.UpdateSettings.class, "share"))
        .build();
  }

  /**
   * Jackson would read an absent number or flag as 0 or false. FAIL_ON_MISSING_CREATOR_PROPERTIES
   * prevents that too, but also rejects an absent Optional.
   */
  private static final class RequiredPrimitives extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return member.getRawType().isPrimitive();
    }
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
}
