package community.cloudy.containers.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Noting;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Going back on a full disk and in host folders, with real Docker and restic. */
final class RollbackIT {
  @TempDir static Path temp;
  private static SavingNode node;
  private static int count;

  private String stack;
  private Path disk;
  private Path data;
  private final List<String> notes = new ArrayList<>();
  private final Progress noting = new Noting(notes);

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.start(temp, List.of(), SavingNode.laid(temp));
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void mountDisk() throws Exception {
    stack = "app" + ++count;
    // Folders in /tmp are expected to vanish.
    disk = Files.createTempDirectory(Path.of("/mnt"), stack);
    Exec.run("mount", "-t", "tmpfs", "-o", "size=6m", stack, disk.toString());
    data = Files.createDirectory(disk.resolve("data"));
    node.stacks().grant(stack, new Grant(Grant.Kind.BIND, disk.toString()), "ana");
  }

  @AfterEach
  void unmountDisk() throws Exception {
    node.stacks().remove(stack, false, Progress.NONE);
    Exec.run("umount", "--lazy", disk.toString());
    Files.delete(disk);
  }

  /** An app that first runs {@code script}, and ends if that fails. */
  private StackFiles app(String script) {
    return app(script, data);
  }

  private StackFiles app(String script, Path folder, String... mounts) {
    return StackFiles.of(
        """
        services:
          app:
            image: %s
            network_mode: none
            restart: "no"
            working_dir: /data
            entrypoint: [sh, -ec, "trap 'exit 0' TERM; %s; touch /dev/shm/up; sleep 10000 & wait"]
            healthcheck: {test: [CMD, test, -e, /dev/shm/up], interval: 3s, retries: 20}
            volumes: ["%s:/data", %s]
        """
            .formatted(Dockerd.BUSYBOX, script, folder, String.join(", ", mounts)));
  }

  private void update(String script, Progress progress) {
    update(app(script), progress);
  }

  private void update(StackFiles files, Progress progress) {
    node.stacks()
        .update(
            stack,
            files,
            Optional.empty(),
            "ana",
            node.backups().saving(stack, progress),
            progress);
  }

  private void create(StackFiles files) {
    node.stacks().create(stack, files, "ana", Progress.NONE);
  }

  private String save() {
    return node.backups().create(stack, "asked", Progress.NONE).id();
  }

  private void restore(String id, Progress progress) {
    node.backups().restore(id, Optional.empty(), true, true, false, List.of(), "ana", progress);
  }

  private String shell(String script) throws Exception {
    return Exec.run("sh", "-ec", "cd \"$0\"; " + script, data.toString());
  }

  private List<String> content() throws Exception {
    return shell(
            "{ find . -mindepth 1 -printf '%p %M %U %n %T@ %l\\n'; find . -type f -exec sha256sum {} +; } | cat -v | sort")
        .lines()
        .toList();
  }

  /** Dies like the agent would, when the files that differ are deleted and none is restored. */
  private static Progress crashing() {
    return (step, done, total) -> {
      if (step.startsWith("restore shared")) {
        throw new UnknownError();
      }
    };
  }

  private void startNextAgent() {
    Stacks next = node.stacksAnew(temp);
    new Backups(
            node.saved(),
            SavingNode.repository(temp),
            node.engine(),
            next,
            new DiskFloor(1),
            SavingNode.CLOCK)
        .sweep();
    next.restore();
    assertThat(node.engine().containers().list(Map.of(ComposeLabels.PROJECT, stack)))
        .singleElement()
        .matches(it -> it.state().isUp());
  }

  @Test
  void aRollbackOnAFullDiskPutsBackOnlyWhatDiffersAlsoWhereOnlyTheFailedVersionWrote()
      throws Exception {
    create(app("true"));
    shell(
        "head -c 5400K /dev/urandom >photo; echo 1 >version; mkdir old; touch old/file; setfacl -dm u:1234:rwx .");
    List<String> before = content();
    String photo = shell("stat -c %i photo");

    shell("mkdir ../more; echo mine >../more/letter");
    StackFiles next =
        app(
            "echo 2 >version; mv old new; echo spoilt >/more/letter; false",
            data,
            "'" + disk + "/more:/more'");

    assertThatThrownBy(() -> update(next, Progress.NONE)).hasMessageContaining("Version 1 is back");

    assertThat(content()).isEqualTo(before);
    assertThat(shell("stat -c %i photo")).isEqualTo(photo);
    assertThat(shell("getfacl -Rns version old")).as("inherited ACLs").isEmpty();
    assertThat(shell("getfacl -n .")).contains("default:user:1234:rwx");
    assertThat(disk.resolve("more/letter")).hasContent("mine");
    node.backups()
        .writeFile(
            node.backups().rolledBack().get(0).id(), "new/file", OutputStream.nullOutputStream());
  }

  /** Returns a script that makes, changes, links, moves and deletes files at random. */
  private static String randomChanges(Random random, int count) {
    List<String> names =
        List.of(
            "a",
            "b",
            "c",
            "-x y",
            "caf\\351",
            "caf\\303\\251",
            "l\\nf",
            "*[\\\\",
            "\\357\\273\\277\"");
    List<String> changes =
        List.of(
            "echo $n >\"$a\"",
            "echo $n >\"$a\"",
            "echo $n >>\"$a\"",
            "mkdir \"$a\"",
            "rm -r \"$a\"",
            "mv -T \"$a\" \"$b\"",
            "ln -T \"$a\" \"$b\"",
            "ln -T \"$a\" \"$b\"",
            "ln -sT \"nowhere/$b\" \"$a\"",
            "chmod 2750 \"$a\"",
            "chown -h $n \"$a\"",
            "touch -hd @$n \"$a\"",
            "truncate -s 100K \"$a\"",
            "t=$(stat -c %y \"$a\"); echo $n >\"$a\"; touch -cd \"$t\" \"$a\"");
    Supplier<String> path =
        () ->
            "."
                + "/a/b".substring(0, 2 * random.nextInt(3))
                + "/"
                + names.get(random.nextInt(names.size()));
    StringBuilder script = new StringBuilder("set +e; exec 2>/dev/null\n");
    for (int i = 0; i < count; i++) {
      script.append(
          "n=%d a=$(printf '%s') b=$(printf '%s'); mkdir -p a/b; %s\n"
              .formatted(
                  1000 + random.nextInt(9000),
                  path.get(),
                  path.get(),
                  changes.get(random.nextInt(changes.size()))));
    }
    return script + "true";
  }

  @Test
  void aRestoreByDifferenceGivesExactlyWhatWasSaved() throws Exception {
    create(app("true"));
    shell(
        "head -c 3600K /dev/urandom >photo; mkdir many in out; echo film >in/film; ln in/film out/; seq -f many/%g 3000 | xargs touch");
    String photo = shell("stat -c %i photo");
    for (int seed = 0; seed < Integer.getInteger("restore.runs", 2); seed++) {
      Random random = new Random(seed);
      shell(randomChanges(random, 80));
      String id = save();
      List<String> saved = content();
      shell("mv out moved; rm many/*7; " + randomChanges(random, 40));

      restore(id, Progress.NONE);

      assertThat(content()).as("seed %d", seed).containsExactlyElementsOf(saved);
    }
    assertThat(shell("stat -c %i photo")).isEqualTo(photo);
    Keeping keeping = SavingNode.repository(temp);
    Restic restic =
        new Restic(
            keeping.restic(), node.saved().resolve("repository/restic"), keeping.key(), temp);
    assertThat(restic.run("check", "--read-data", "--no-lock")).contains("no errors");
    assertThat(restic.run("snapshots", "--no-lock")).doesNotContain("scratch");
  }

  @Test
  void aRollbackOfASparseFileThatFillsTheDiskIsFinishedAfterACrash() throws Exception {
    create(app("true"));
    shell("head -c 5100K /dev/urandom >database; truncate -s 12M database; echo same >settings");
    List<String> before = content();

    assertThatThrownBy(() -> update("cat /dev/zero >>database", crashing()))
        .isInstanceOf(UnknownError.class);
    assertThat(data.resolve("database")).doesNotExist();
    startNextAgent();

    assertThat(content()).isEqualTo(before);
  }

  @Test
  void aRestoreOnAFullDiskIsUndoneAfterACrashAndItsBackupCannotBeDeleted() throws Exception {
    create(app("true"));
    shell("head -c 5400K /dev/urandom >database");
    String id = save();
    shell("echo row >>database");
    List<String> before = content();

    assertThatThrownBy(() -> restore(id, crashing())).isInstanceOf(UnknownError.class);
    assertThatThrownBy(() -> node.backups().delete(node.backups().list().get(0).id()))
        .hasMessageContaining("needs it");
    startNextAgent();

    assertThat(content()).isEqualTo(before);
  }

  @Test
  void aFailedRestoreIsUndoneAlsoInFilesThatOnlyTheRestoredAppChanged() throws Exception {
    create(app("if [ -e old ]; then echo spoilt >same; rm -r new-* .cloudy-restore; fi"));
    node.stacks().down(stack, Progress.NONE);
    shell("head -c 5400K /dev/urandom >photo; echo same >same; touch old");
    String id = save();
    shell("rm old; echo row >new-row");
    List<String> before = content();

    assertThatThrownBy(() -> restore(id, Progress.NONE)).hasMessageContaining("is back");

    assertThat(content()).isEqualTo(before);
  }

  @Test
  void aRestoreThatCannotFitDeletesNothing() throws Exception {
    create(app("true"));
    shell("head -c 3600K /dev/urandom >database");
    String id = save();
    shell("truncate -s 300K database; head -c 3600K /dev/zero >../other");
    List<String> before = content();

    assertThatThrownBy(() -> restore(id, Progress.NONE)).hasMessageContaining("Free up space");

    assertThat(content()).isEqualTo(before);
  }

  @Test
  void aFolderThatOthersWriteIsNotPutBackAndTheOldVersionMeetsNoNewerData() throws Exception {
    create(app("true"));
    shell("echo 1 >version");
    node.dockerd().docker("create", "-v", disk + ":/all", Dockerd.BUSYBOX, "true");

    assertThatThrownBy(() -> update("false", noting)).hasMessageContaining("Version 1 is back");
    assertThat(notes).anyMatch(it -> it.contains(data + " will not be restored"));
    assertThatThrownBy(() -> update("echo 2 >version; false", Progress.NONE))
        .hasMessageContainingAll("stays stopped", "--replace --overwrite-shared");

    assertThat(data.resolve("version")).hasContent("2");
    assertThat(node.stacks().get(stack).applied()).isEqualTo(3);
  }

  @Test
  void anUpdateThatAnArchiveCouldNotUndoIsRefusedBeforeItStarts() throws Exception {
    create(app("true"));
    shell("head -c 3600K /dev/zero >database");
    Stacks stacks = node.stacksAnew(temp);
    Backups archives =
        new Backups(
            temp.resolve("archives"), node.engine(), stacks, new DiskFloor(1), SavingNode.CLOCK);

    assertThatThrownBy(
            () ->
                stacks.update(
                    stack,
                    app("touch ran"),
                    Optional.empty(),
                    "ana",
                    archives.saving(stack, Progress.NONE),
                    Progress.NONE))
        .hasMessageContaining("could not be undone");

    assertThat(data.resolve("ran")).doesNotExist();
  }

  @Test
  void anUpdateIsRefusedUntilAFolderThatFitsInNoBackupIsExcluded() throws Exception {
    create(app("true"));
    shell("head -c 3600K /dev/zero >database");
    Stacks stacks = node.stacksAnew(temp);
    Backups small =
        new Backups(
            disk.resolve("archives"), node.engine(), stacks, new DiskFloor(1), SavingNode.CLOCK);

    assertThatThrownBy(() -> small.beforeUpdate(stack, Progress.NONE))
        .hasMessageContainingAll("Did not change", "cloudy backup exclude " + stack + " " + data);

    small.coverage().choose(stack, List.of(), false);
    small.beforeUpdate(stack, noting);
    assertThat(notes).anyMatch(it -> it.contains(data + " will not be restored"));
  }

  @Test
  void theRestoreTestRunsOnTheSavedFolderAndLeavesTheLiveOneAlone() throws Exception {
    shell("echo row >database");
    create(app("test -s database; echo pid >lock"));
    String good = save();
    aCloneThatWorksOnTheOriginalsFolderSaysSo(good);
    shell("rm database lock");

    node.backups().tryOut(good, Progress.NONE);
    assertThat(data).isEmptyDirectory();

    node.stacks().down(stack, Progress.NONE);
    String empty = save();
    shell("echo row >database");
    assertThatThrownBy(() -> node.backups().tryOut(empty, Progress.NONE))
        .isInstanceOf(StackException.class);
  }

  private void aCloneThatWorksOnTheOriginalsFolderSaysSo(String id) {
    node.stacks().grant("clone", new Grant(Grant.Kind.BIND, disk.toString()), "ana");

    node.backups().restore(id, Optional.of("clone"), false, false, false, List.of(), "ana", noting);
    node.stacks().remove("clone", false, Progress.NONE);

    assertThat(notes).anyMatch(it -> it.contains("clone gets no copy of"));
    assertThat(data.resolve("database")).hasContent("row");
  }

  @Test
  void whatTheAppWritesIntoUploadedFilesAlsoAsItStopsSurvivesUpdatesWithItsOwner()
      throws Exception {
    String mounts = "'./log:/log', './users:/users'";
    String logging = "trap 'printf %s >>/log; chown 1234 /log; exit 0' TERM";
    create(app(logging.formatted("b"), data, mounts).with("log", "a").with("users", "ana"));
    Path log = node.stacks().queries().home(stack).resolve("log");

    update(app(logging.formatted("c"), data, mounts), Progress.NONE);
    assertThat(log).hasContent("ab");
    assertThat(Files.getAttribute(log, "unix:uid")).isEqualTo(1234);

    Path users = Files.writeString(log.resolveSibling("users"), "ana, pau");
    // Version 3 is the one that ran, with what it wrote.
    assertThatThrownBy(() -> update(app("echo eva >/users; false", data, mounts), Progress.NONE))
        .hasMessageContainingAll("is back", "kept as version 4");
    assertThat(log).hasContent("abc");
    assertThat(users).hasContent("ana, pau");
    ByteArrayOutputStream rejected = new ByteArrayOutputStream();
    node.backups().writeFile(node.backups().rolledBack().get(0).id(), "users", rejected);
    assertThat(rejected.toString(StandardCharsets.UTF_8)).isEqualTo("eva\n");
  }

  @Test
  void aFolderThatIsGoneHoldsTheStackUntilAnUpdateSaysWhereItIs() throws Exception {
    create(app("true"));
    shell("echo row >database");
    node.stacks().down(stack, Progress.NONE);
    Path moved = Files.move(data, disk.resolve("moved"));

    assertThatThrownBy(() -> node.stacks().up(stack, Progress.NONE))
        .hasMessageContaining("are gone: " + data);
    assertThatThrownBy(this::save).hasMessageContaining("are gone");

    update(app("test -s database", moved), noting);
    node.stacks().up(stack, Progress.NONE);
    assertThat(data).doesNotExist();

    update(app("true", disk.resolve("typo")), noting);
    assertThat(notes).anyMatch(it -> it.contains("no longer mounts " + moved));
  }

  @Test
  void dockerDoesNotRecreateAFolderThatVanishedOverAReboot() throws Exception {
    // On the system's disk, so that no missing disk explains it.
    Path parent = Files.createTempDirectory(Path.of("/srv"), stack);
    Path folder = Files.createDirectory(parent.resolve("data"));
    try {
      node.stacks().grant(stack, new Grant(Grant.Kind.BIND, parent.toString()), "ana");
      create(
          StackFiles.of(
              new String(app("true", folder).content().get(StackFiles.COMPOSE), UTF_8)
                  .replace("\"no\"", "always")));
      Path moved = Files.move(folder, parent.resolve("moved"));

      node.dockerd().restart();
      node.stacks().restore();
      assertThat(folder).doesNotExist();
      assertThat(node.stacks().get(stack).problem()).contains("are gone: " + folder);

      Files.move(moved, folder);
      node.stacks().restore();
      assertThat(node.stacks().get(stack).problem()).isEmpty();
      assertThat(node.dockerd().docker("ps")).contains(stack);

      Exec.run(
          "env",
          "DOCKER_HOST=" + node.dockerd().host(),
          "sh",
          "../packaging/deb/root/usr/lib/cloudy/restore-restart-policies",
          temp.toString());
      node.dockerd().restart();
      assertThat(node.dockerd().docker("ps")).as("after the package is removed").contains(stack);
    } finally {
      Exec.run("rm", "-r", parent.toString());
    }
  }

  @Test
  void aFailedRestoreKeepsWhatAnAppWithItsOwnBackupCommandWroteLast() throws Exception {
    String hooks =
        """
        {id: app, version: "1", title: {en: A}, tagline: {en: A}, description: {en: A},
         category: documents, licence: MIT, memory: 16m, disk: 1m,
         backup: {before: {service: app, command: ["true"]},
                  after: {service: app, command: [touch, /data/late]}}}
        """;
    create(app("test ! -e old").with("app.yaml", hooks));
    shell("touch old database");
    String id = save();
    shell("rm old late");

    assertThatThrownBy(() -> restore(id, Progress.NONE)).hasMessageContaining("is back");

    assertThat(shell("ls").lines()).containsExactly("database", "late");
  }

  @Test
  void aFailbackFitsOnAFullDisk() throws Exception {
    node.createIdle(stack, "'pics:/pics'", "pics: {}");
    node.stacks().move(stack, disk, "ana", Progress.NONE);
    data = Moved.folder(node.engine().volumes().inspect(stack + "_pics")).orElseThrow();
    shell("head -c 5400K /dev/urandom >photo; echo theirs >index");
    Parcel parcel = node.backups().parcel(stack, "a password of the two nodes");
    Parcel.Copy replica = parcel.pack(stack, Progress.NONE);
    String photo = shell("echo ours >index; stat -c %i photo");

    parcel.start(replica, stack, Progress.NONE);

    assertThat(data.resolve("index")).hasContent("theirs");
    assertThat(shell("stat -c %i photo")).isEqualTo(photo);
  }

  @Test
  void aDiskInsideTheFolderIsRestoredAndRolledBackWithIt() throws Exception {
    shell("mkdir -p 'in/disk 2'; mount -t tmpfs -o size=1m inner 'in/disk 2'; ln -s 'in/disk 2' d");
    shell("mkdir d/old; echo 1 | tee version d/letter d/old/note; ln d/letter d/twin");
    create(app("test ! -e d/bad"));
    String id = save();
    List<String> saved = files();
    shell("rm -r d/old; echo 2 | tee version d/letter d/new");
    restore(id, Progress.NONE);
    assertThat(files()).isEqualTo(saved);

    shell("rm d/old/note");
    node.backups().putBack(id, "in/disk 2/old/note", Progress.NONE);
    assertThat(files()).as("put back").isEqualTo(saved);

    shell("head -c 4M /dev/urandom >database");
    saved = files();
    assertThatThrownBy(() -> update("echo 3 | tee -a database d/letter; false", Progress.NONE))
        .hasMessageContaining("is back");
    assertThat(files()).as("rolled back on a full disk").isEqualTo(saved);

    shell("rm database");
    anArchiveIsExchangedAroundTheDisk();
  }

  private void anArchiveIsExchangedAroundTheDisk() throws Exception {
    Backups archives =
        new Backups(
            temp.resolve("whole"),
            node.engine(),
            node.stacksAnew(temp),
            new DiskFloor(1),
            SavingNode.CLOCK);
    node.stacks().down(stack, Progress.NONE);
    List<String> saved = files();
    String good = archives.create(stack, "asked", Progress.NONE).id();
    shell("mv d/letter d/bad");
    String bad = archives.create(stack, "asked", Progress.NONE).id();
    archives.restore(good, Optional.empty(), true, true, false, List.of(), "ana", Progress.NONE);
    assertThat(files()).isEqualTo(saved);
    assertThatThrownBy(
            () ->
                archives.restore(
                    bad, Optional.empty(), true, true, false, List.of(), "ana", Progress.NONE))
        .hasMessageContaining("is back");
    assertThat(files()).as("undone").isEqualTo(saved);
  }

  /** Leaves out the times of folders: a restore works in the top folder of each disk. */
  private List<String> files() throws Exception {
    return content().stream().map(it -> it.replaceFirst("( drwx\\S+ \\d+) .*", "$1")).toList();
  }
}
