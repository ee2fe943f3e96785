package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack's folder, in which its own files and the app's data meet. */
final class StackFolderIT {
  @TempDir static Path temp;
  private static SavingNode node;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  private static String compose(String mounts) {
    return """
        services:
          app:
            image: %s
            network_mode: none
            entrypoint: [sh, -c, "trap 'exit 0' TERM; sleep 10000 & wait"]
            volumes: [%s]
        """
        .formatted(Dockerd.BUSYBOX, mounts);
  }

  private static Path create(String name, String mounts, String file) {
    node.stacks()
        .create(name, StackFiles.of(compose(mounts)).with(file, "uploaded"), "anna", Progress.NONE);
    return node.stacks().queries().home(name).resolve(file);
  }

  private static String save(String stack) {
    return node.backups().create(stack, "asked", Progress.NONE).id();
  }

  private static void restore(String id, Grant... allow) {
    node.backups()
        .restore(id, Optional.empty(), true, false, false, List.of(allow), "anna", Progress.NONE);
  }

  @Test
  void anUploadedFileAndItsFolderComeBackWithTheOwnerThatTheAppGaveThem() throws Exception {
    Path file = create("wiki", "'./config:/config'", "config/settings.ini");
    Exec.run("chown", "-R", "1000", file.getParent().toString());
    String id = save("wiki");
    node.stacks().remove("wiki", false, Progress.NONE);

    restore(id);

    assertThat(Exec.run("stat", "-c", "%u", "" + file, "" + file.getParent()).lines())
        .containsExactly("1000", "1000");
  }

  @Test
  void anUploadedFileThatOutgrowsVersionsIsSavedAndNeverOverwritten() throws Exception {
    Path file = create("ledger", "'./app.db:/app.db'", "app.db");
    Files.write(file, new byte[1 << 20]);
    String id = save("ledger");
    Files.write(file, new byte[2 << 20]);

    restore(id);

    assertThatThrownBy(
            () ->
                node.stacks()
                    .update(
                        "ledger",
                        StackFiles.NONE.with("app.db", ""),
                        Optional.empty(),
                        "anna",
                        Progress.NONE))
        .hasMessageContaining("would overwrite data");
    assertThat(file).hasSize(1 << 20);
  }

  @Test
  void anEditThatWasNeverAppliedIsNotPairedWithTheData() throws Exception {
    Path file = create("notes", "'./data:/data'", "note").resolveSibling(StackFiles.COMPOSE);
    Files.writeString(file, compose("'./other:/data'"));

    restore(save("notes"));

    assertThat(file).content().contains("./data:/data");
  }

  @Test
  void aFolderThatIsMountedInSeveralSpellingsComesBack() throws Exception {
    Path media = temp.resolve("media");
    Path films = Files.createDirectories(media.resolve("films"));
    Path link = Files.createSymbolicLink(temp.resolve("to-media"), media);
    Path film = Files.writeString(films.resolve("film"), "saved");
    Grant[] grants =
        Stream.of("bind:" + media, "bind:" + films, "bind:" + link, "nested")
            .map(Grant::parse)
            .toArray(Grant[]::new);
    Stream.of(grants).forEach(it -> node.stacks().grant("tv", it, "anna"));
    node.createIdle(
        "tv",
        "'%s:/a', '%s:/b', 'films:/c'".formatted(media, link),
        "films: {driver_opts: {type: none, o: bind, device: %s}}".formatted(films));
    String id = save("tv");
    Files.writeString(film, "changed later");
    Files.createFile(films.resolve("added"));

    Restored unused =
        node.backups()
            .restore(id, Optional.empty(), true, true, false, List.of(), "anna", Progress.NONE);

    assertThat(node.backups().coverage().of("tv").missing()).isEmpty();
    assertThat(Exec.run("find", "" + media).lines())
        .map(Path::of)
        .containsExactly(media, films, film);
    assertThat(
            node.dockerd()
                .docker(
                    "exec",
                    node.dockerd().container("tv", "app"),
                    "cat",
                    "/a/films/film",
                    "/b/films/film",
                    "/c/film"))
        .isEqualTo("saved".repeat(3));

    node.stacks().remove("tv", false, Progress.NONE);
    SafeFile.deleteTree(films);
    restore(id, grants);

    assertThat(
            node.dockerd().docker("exec", node.dockerd().container("tv", "app"), "cat", "/c/film"))
        .isEqualTo("saved");
  }

  @Test
  void anotherStackKeepsSeeingItsPartOfARestoredFolder() throws Exception {
    Path all = temp.resolve("all");
    Path shows = Files.createDirectories(all.resolve("media/shows"));
    Path show = Files.writeString(shows.resolve("pilot"), "saved");
    Grant grant = Grant.parse("bind:" + all);
    node.stacks().grant("fetcher", grant, "anna");
    node.stacks().grant("player", Grant.parse("bind:" + shows), "anna");
    node.createIdle("fetcher", "'%s:/data'".formatted(all), "");
    node.createIdle("player", "'%s:/shows:ro'".formatted(shows), "");
    String id = save("fetcher");
    node.stacks().remove("fetcher", false, Progress.NONE);
    Files.delete(show);

    restore(id, grant);

    assertThat(
            node.dockerd()
                .docker("exec", node.dockerd().container("player", "app"), "ls", "/shows"))
        .isEqualTo("pilot");
  }

  @Test
  void aFileThatIsOnlyInTheDataIsNeitherMissingNorChangedByHand() throws Exception {
    Path file = create("proxy", "'./acme.json:/acme.json'", "acme.json");
    Files.write(file, new byte[1 << 20]);
    String id = save("proxy");
    node.stacks().remove("proxy", false, Progress.NONE);
    List<String> notes = new ArrayList<>();
    Progress noting =
        new Progress() {
          @Override
          public void report(String step, long done, long total) {}

          @Override
          public void note(String text) {
            notes.add(text);
          }
        };

    node.backups().restore(id, Optional.empty(), true, false, false, List.of(), "anna", noting);

    assertThat(file).hasSize(1 << 20);
    assertThat(notes).isEmpty();
    assertThat(node.stacks().get("proxy").changed()).isFalse();
  }

  @Test
  void aFolderBesideAnAdoptedProjectComesBackWhereItWas() throws Exception {
    Path project = Files.createDirectories(temp.resolve("opt/radio"));
    Path song =
        Files.writeString(
            Files.createDirectories(temp.resolve("opt/shared")).resolve("song"), "la");
    Files.writeString(project.resolve("docker-compose.yml"), compose("'../shared:/shared'"));
    node.compose(project, "up", "-d");
    Grant grant = new Grant(Grant.Kind.BIND, song.getParent().toString());
    node.stacks().grant("radio", grant, "anna");
    node.stacks().adopt("radio", false, "anna");
    node.stacks().down("radio", Progress.NONE);
    String id = save("radio");
    node.stacks().remove("radio", false, Progress.NONE);
    SafeFile.deleteTree(temp.resolve("opt"));

    restore(id, grant);

    assertThat(song).hasContent("la");
  }
}
