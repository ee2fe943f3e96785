package community.cloudy.containers.data;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.containers.engine.Engine;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * An image of empty folders and some links, in which the node's own programs run when its {@code
 * /usr} is mounted: so nothing depends on which images there are, or on what is in them. It stays
 * at the engine, since loading it takes longer than the start of a container.
 */
final class BareImage {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final String MARK = Long.toHexString(ThreadLocalRandom.current().nextLong());
  // With the mark the layer is new, too: the engine would take one that a power cut has spoilt.
  private static final List<String> FOLDERS =
      List.of("usr", "etc", "proc", "sys", "dev", "tmp", "cloudy", MARK);
  private static final Map<String, String> LINKS =
      Map.of(
          "bin",
          "usr/bin",
          "sbin",
          "usr/sbin",
          "lib",
          "usr/lib",
          "lib32",
          "usr/lib32",
          "lib64",
          "usr/lib64");

  /** Its name, and the value of its label: another for each process. */
  static final String TAG = "cloudy/carrier:" + MARK;

  private static final Map<Engine, String> IDS = new WeakHashMap<>();

  private BareImage() {}

  /**
   * Returns its id at an engine, which is given it if it lacks it. Not its name: whoever builds an
   * image can take that.
   */
  static synchronized String at(Engine engine) {
    String id = IDS.get(engine);
    if (id == null || !engine.images().isHere(id)) {
      String architecture = engine.info().version().system().replaceFirst(".*/", "");
      engine.images().load(new ByteArrayInputStream(archive(architecture)));
      id = engine.images().inspect(TAG).id();
      IDS.put(engine, id);
    }
    return id;
  }

  /**
   * Returns it as {@code docker save} writes images.
   *
   * @param architecture as the engine calls it
   */
  private static byte[] archive(String architecture) {
    try {
      byte[] layer = layer();
      ObjectNode config = JSON.createObjectNode();
      config.put("architecture", architecture).put("os", "linux");
      config.put("created", "1970-01-01T00:00:00Z");
      config.putObject("config").putObject("Labels").put(Carrier.LABEL, TAG);
      config
          .putObject("rootfs")
          .put("type", "layers")
          .putArray("diff_ids")
          .add("sha256:" + Sha256.of(layer));
      byte[] about = JSON.writeValueAsBytes(config);
      String name = Sha256.of(about) + ".json";
      var manifest = JSON.createArrayNode();
      ObjectNode image = manifest.addObject().put("Config", name);
      image.putArray("RepoTags").add(TAG);
      image.putArray("Layers").add("layer.tar");
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
        add(tar, name, about);
        add(tar, "layer.tar", layer);
        add(tar, "manifest.json", JSON.writeValueAsBytes(manifest));
      }
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] layer() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (String folder : FOLDERS) {
        TarArchiveEntry entry = new TarArchiveEntry(folder + "/");
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }
      for (Map.Entry<String, String> link : new java.util.TreeMap<>(LINKS).entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(link.getKey(), TarConstants.LF_SYMLINK);
        entry.setLinkName(link.getValue());
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private static void add(TarArchiveOutputStream tar, String name, byte[] content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    entry.setModTime(0);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }
}
