package community.cloudy.gossip.discovery.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * What this node announces, as a JSON file a person can read, and the highest sequence it may have
 * used: the file reserves sequences ahead, so that a change of health need not write it.
 */
public final class AnnouncementFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(8)
                  .maxStringLength(4096)
                  .maxNumberLength(20)
                  .build())
          .build();

  private final StateFile<Content> file;

  /** Keeps it in {@code file}. */
  public AnnouncementFile(Path file) {
    this.file =
        new StateFile<>(
            file,
            new StateFormat<Content>(AnnouncementFile::decode, AnnouncementFile::encode),
            new Content(0, List.of()),
            MAX_BYTES);
  }

  /**
   * What the file holds.
   *
   * @param sequence no announcement has used a higher one
   * @param services what is announced
   */
  public record Content(long sequence, List<ServiceSpec> services) {
    /** Copies the list. */
    public Content {
      services = List.copyOf(services);
    }
  }

  /** Writes {@code services}, and that sequences up to {@code sequence} may be used. */
  public void write(long sequence, Collection<ServiceSpec> services) throws IOException {
    file.write(new Content(sequence, List.copyOf(services)));
  }

  private static byte[] encode(Content content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      out.useDefaultPrettyPrinter();
      out.writeStartObject();
      out.writeNumberField("sequence", content.sequence());
      out.writeArrayFieldStart("services");
      for (ServiceSpec service : content.services()) {
        SpecJson.write(service, out);
      }
      out.writeEndArray();
      out.writeEndObject();
      out.writeRaw('\n');
    }
    return bytes.toByteArray();
  }

  /**
   * Reads what was kept; nothing if there is no file.
   *
   * @throws IOException if it cannot be read or is damaged; the message says where
   */
  public Content read() throws IOException {
    return file.read();
  }

  private static Content decode(byte[] bytes) throws IOException {
    try (JsonParser in = JSON.createParser(bytes)) {
      return SpecJson.content(in);
    }
  }
}
