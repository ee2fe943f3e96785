package community.cloudy.containers.backup;

import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A backup in the repository, read as archives have it. Restic's own tar lacks hard links, pipes
 * and the owner of the topmost folder. So the data of each place are laid out as files while they
 * are read, and removed after that: the disk needs room for the largest.
 *
 * @param pipes a folder of the agent's own, on a disk that the engine sees as well
 */
record Laid(Night night, Repository repository, DiskFloor floor, Engine engine, Path pipes) {
  /**
   * Hands all parts to {@code parts}.
   *
   * @return the manifest of what was written
   */
  Manifest write(Parts parts, Progress progress) throws IOException {
    Manifest manifest = night.manifest();
    Map<String, Manifest.Part> written = new HashMap<>();
    for (Manifest.Part part : manifest.parts()) {
      progress.report(Message.of("step-read", part.name()), 0, part.size());
      try (InputStream content = read(part)) {
        written.put(
            part.name(),
            parts.add(
                part.name(),
                content,
                size ->
                    progress.report(
                        Message.of("step-write", part.name()), size, Progress.UNKNOWN)));
      }
    }
    return manifest.with(written);
  }

  /** Returns the content of a part. To be closed. */
  InputStream read(Manifest.Part part) throws IOException {
    Manifest manifest = night.manifest();
    for (Manifest.Data data : manifest.data()) {
      if (data.part().name().equals(part.name())) {
        return laid(data);
      }
    }
    for (Manifest.Image image : manifest.savedImages()) {
      if (image.part().name().equals(part.name())) {
        return night.image(image);
      }
    }
    byte[] file = night.files().content().get(part.name().substring(Manifest.FILES.length()));
    return new ByteArrayInputStream(Optional.ofNullable(file).orElseThrow());
  }

  private InputStream laid(Manifest.Data data) throws IOException {
    long size =
        night.manifest().data().stream()
            .filter(it -> it.volume().equals(data.volume()))
            .mapToLong(it -> it.part().size())
            .sum();
    Path folder = repository.room("laid");
    floor.check(
        Message.of("action-read-backup-of", night.manifest().stack()), folder, size + holes());
    Place place = Place.folder(data.volume(), folder.toString());
    Carrier carrier = Carrier.at(engine, List.of(place), pipes, night.tools());
    try {
      Opened.Data one = night.data(data);
      carrier.lay(0, one.filling(), one.root());
      return new Files(carrier.copyOut(0), carrier, folder);
    } catch (IOException | RuntimeException e) {
      remove(carrier, folder);
      throw e;
    }
  }

  /** Restic writes sparse files at their whole length, and the manifest counts only their data. */
  private long holes() throws IOException {
    String answer =
        repository
            .restic()
            .run("stats", "--mode=restore-size", "--no-lock", "--json", night.snapshot());
    return Math.max(
        0, Mappers.LENIENT.readTree(answer).path("total_size").asLong() - night.manifest().size());
  }

  private static void remove(Carrier carrier, Path folder) throws IOException {
    try (carrier) {
      carrier.empty(0);
      // It has got the saved owner, who may not be the agent on this box.
      carrier.run("chmod", "755", carrier.within(0, ""));
    }
    SafeFile.deleteTree(folder);
  }

  /** Removes the files once they are read. */
  private static final class Files extends FilterInputStream {
    private final Carrier carrier;
    private final Path folder;

    Files(InputStream tar, Carrier carrier, Path folder) {
      super(tar);
      this.carrier = carrier;
      this.folder = folder;
    }

    @Override
    public void close() throws IOException {
      try {
        super.close();
      } finally {
        remove(carrier, folder);
      }
    }
  }

  /** Returns the manifest that an archive of it has; reads all of it for that. */
  Manifest measured() throws IOException {
    return write(
        (name, content, hears) -> Parts.copy(name, content, OutputStream.nullOutputStream(), hears),
        Progress.NONE);
  }
}
