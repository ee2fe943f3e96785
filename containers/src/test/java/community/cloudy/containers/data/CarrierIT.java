package community.cloudy.containers.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.engine.Image;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data on their way through a container of a real engine. */
final class CarrierIT {
  @TempDir Path folder;

  private static Place place(Path path) {
    return Place.folder(path.getFileName().toString(), path.toString());
  }

  @Test
  void unpacksWhatComesInPiecesOfAnySize() throws Exception {
    Dockerd.needed();
    Path from = Files.createDirectory(folder.resolve("from"));
    Path to = Files.createDirectory(folder.resolve("to"));
    byte[] known = new byte[100_000];
    new Random(1).nextBytes(known);
    Files.write(from.resolve("known"), known);
    Path pipes = Files.createDirectory(folder.resolve("pipes"));
    try (Dockerd dockerd = Dockerd.shared();
        Engine engine =
            Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1));
        Carrier carrier = Carrier.at(engine, List.of(place(from), place(to)), pipes, Tools.NONE)) {
      byte[] tar;
      try (InputStream all = carrier.copyOut(0)) {
        tar = all.readAllBytes();
      }

      carrier.copyIn(carrier.within(1, "."), new Pieces(tar, pipes));

      assertThat(Files.readAllBytes(to.resolve("volume0/known"))).isEqualTo(known);
    }
  }

  @Test
  void allHaveOneImageWhichComesBackWhenItIsPrunedAndWhoseNameCountsForNothing() throws Exception {
    Dockerd.needed();
    try (Dockerd dockerd = Dockerd.start(Files.createDirectory(folder.resolve("engine")));
        Engine engine =
            Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1))) {
      assertThat(etc(engine)).doesNotContain("passwd");
      Carrier.sweep(engine);
      String id = engine.images().inspect(BareImage.TAG).id();

      dockerd.docker("tag", Dockerd.BUSYBOX, BareImage.TAG);
      assertThat(etc(engine)).as("what only busybox has").doesNotContain("passwd");

      dockerd.docker("image", "prune", "--all", "--force");
      assertThat(etc(engine)).doesNotContain("passwd");
      assertThat(engine.images().list()).extracting(Image::id).containsExactly(id);
    }
  }

  private static String etc(Engine engine) throws IOException {
    try (Carrier carrier = Carrier.at(engine, List.of())) {
      return carrier.run("ls", "/etc");
    }
  }

  /** Gives the next piece when the one before was read, so that no reader gets more at once. */
  private static final class Pieces extends ByteArrayInputStream {
    private final Path pipes;

    private Pieces(byte[] all, Path pipes) {
      super(all);
      this.pipes = pipes;
    }

    @Override
    public synchronized int read(byte[] bytes, int offset, int count) {
      try (Stream<Path> pipe = Files.list(pipes);
          InputStream end = new FileInputStream(pipe.findFirst().orElseThrow().toFile())) {
        await("what was written is read").until(() -> end.available() == 0);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return super.read(bytes, offset, Math.min(count, 7_000));
    }
  }
}
