package community.cloudy.base;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.time.Instant;

/**
 * The shared JSON mappers. All write an {@link Instant} as ISO 8601 text. Never configure one:
 * derive a reader, a writer or a copy.
 */
public final class Mappers {
  /** Jackson's defaults: an unknown field is an error. */
  public static final ObjectMapper STRICT =
      new ObjectMapper()
          .registerModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addDeserializer(Instant.class, new Instants()));

  /** Ignores unknown fields, which a newer release may have written. */
  public static final ObjectMapper LENIENT =
      STRICT.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** Ignores unknown fields, but no component of a record and no element may be null. */
  public static final ObjectMapper NON_NULL =
      LENIENT
          .copy()
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

  private static final class Instants extends FromStringDeserializer<Instant> {
    private static final long serialVersionUID = 1;

    Instants() {
      super(Instant.class);
    }

    @Override
    protected Instant _deserialize(String text, DeserializationContext context) {
      return Instant.parse(text);
    }
  }

  private Mappers() {}

  /**
   * Returns a parser factory for what others send. A tree takes up to forty times the bytes of its
   * text, so the length alone does not bound it.
   */
  public static JsonFactory withTokenLimit(int tokens) {
    return JsonFactory.builder()
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .streamReadConstraints(
            StreamReadConstraints.builder().maxNestingDepth(64).maxTokenCount(tokens).build())
        .build();
  }
}
