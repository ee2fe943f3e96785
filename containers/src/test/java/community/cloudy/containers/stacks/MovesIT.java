package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A stack whose volume moves from disk to disk. */
@Timeout(400)
final class MovesIT {
  @TempDir static Path temp;

  private final List<Path> disks = new ArrayList<>();

  private Path disk(String name, String size) throws Exception {
    Path disk = Files.createDirectories(temp.resolve(name));
    String unused =
        Exec.run("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", disk.toString());
    disks.add(disk);
    return disk;
  }

  @AfterEach
  void unmount() throws Exception {
    for (Path disk : disks) {
      String unused = Exec.run("umount", "--lazy", disk.toString());
    }
  }

  private static List<String> files(Path disk) throws IOException {
    try (Stream<Path> all = Files.walk(disk)) {
      return all.filter(Files::isRegularFile).map(it -> it.getFileName().toString()).toList();
    }
  }

  private static String in(Dockerd dockerd, String command) throws Exception {
    return dockerd.docker("exec", dockerd.docker("ps", "-q").strip(), "sh", "-c", command).strip();
  }

  @Test
  void keepsItsDataWhereverTheyAre() throws Exception {
    Dockerd.needed();
    Path small = disk("small", "64k");
    Path big = disk("big disk", "8m");
    Path bigger = disk("bigger", "16m");
    String look = "stat -c '%u %a %h %s' /data/roof.jpg";
    try (Dockerd dockerd = Dockerd.shared();
        StacksRig rig = new StacksRig(dockerd.socket(), temp.resolve("stacks"))) {
      rig.stacks.create("album", files("one"), "ana", Progress.NONE);
      in(
          dockerd,
          "cd /data; head -c 300000 /dev/urandom > roof.jpg; ln roof.jpg same; chown 33 roof.jpg; chmod 640 same");

      assertThatThrownBy(() -> rig.stacks.move("album", small, "ana", Progress.NONE))
          .hasMessageContaining("are free there");
      assertThat(in(dockerd, look)).isEqualTo("33 640 2 300000");

      Path broken = disk("broken", "8m,ro");
      Path engines = Path.of(rig.engine.info().root());
      assertThatThrownBy(() -> rig.stacks.move("album", engines, "ana", Progress.NONE))
          .hasMessageContaining("Docker's own folder");
      assertThatThrownBy(() -> rig.stacks.move("album", broken, "ana", Progress.NONE))
          .hasMessageEndingWith("is read-only. It may be failing: see the kernel log.");
      assertThat(rig.stacks.granted("album").granted()).as("what failed allows nothing").isEmpty();

      rig.stacks.move("album", big, "ana", Progress.NONE);
      assertThat(in(dockerd, look)).isEqualTo("33 640 2 300000");
      rig.stacks.update("album", files("two"), Optional.empty(), "ana", Progress.NONE);
      in(dockerd, "touch /data/later");
      assertThat(files(big)).containsExactlyInAnyOrder("roof.jpg", "same", "later");
      assertThat(rig.stacks.data("album").own())
          .as("backups hold it")
          .containsExactly(Place.volume("data", "album_data"));
      assertThatThrownBy(() -> rig.stacks.move("album", big, "ana", Progress.NONE))
          .hasMessageContaining("already there");

      // The power fails once the copy is sure, and before it has taken the volume's place.
      Moves moves = new Moves(new StackStore(temp.resolve("stacks")), rig.engine);
      Path folder = Moves.folder(bigger, "album", Instant.EPOCH);
      StacksRig.halt(rig.stacks, "album");
      moves.copy("album", rig.stacks.data("album").own(), bigger, folder, Progress.NONE);
      rig.stacks.grant("album", new Grant(Grant.Kind.BIND, folder.toString()), "ana");
      // This is how earlier releases noted it.
      Files.writeString(
          temp.resolve("stacks/.state/album/moving"),
          "data\talbum_data\t" + folder + "/album_data\n");
      rig.stacks.restore();
      assertThat(in(dockerd, look)).isEqualTo("33 640 2 300000");
      assertThat(files(big)).isEmpty();
      assertThat(files(bigger)).hasSize(3);
      assertThat(Files.readString(new StackStore(temp.resolve("stacks")).disks("album")))
          .as("it waits for that disk")
          .endsWith("\t" + bigger + "\n");

      rig.stacks.move("album", big, "ana", Progress.NONE);
      assertThat(rig.stacks.granted("album").granted())
          .as("it keeps no right to the disks that it has left")
          .singleElement()
          .satisfies(it -> assertThat(it.grant().value()).startsWith(big + "/"));

      Grant other = Grant.parse("bind:" + small);
      rig.stacks.grant("album", other, "ana");
      rig.stacks.update(
          "album", files("two", "'" + small + ":/more'"), Optional.empty(), "ana", Progress.NONE);
      rig.stacks.revoke("album", other, "ana");
      assertThatThrownBy(() -> rig.stacks.move("album", bigger, "ana", Progress.NONE))
          .as("it could not start there")
          .isInstanceOf(PolicyException.class);
      assertThat(in(dockerd, look)).isEqualTo("33 640 2 300000");
      assertThat(files(bigger)).isEmpty();

      rig.stacks.remove("album", false, Progress.NONE);
      assertThat(files(big)).isEmpty();
    }
  }

  private static StackFiles files(String word, String... mounts) {
    String text =
        "{services: {a: {image: '%s', network_mode: none, init: true, command: [sleep, '999'], environment: {WORD: %s}, volumes: ['data:/data', %s]}}, volumes: {data: {}}}"
            .formatted(Dockerd.BUSYBOX, word, String.join(", ", mounts));
    return new StackFiles(
        new TreeMap<>(Map.of(StackFiles.COMPOSE, text.getBytes(StandardCharsets.UTF_8))));
  }
}
