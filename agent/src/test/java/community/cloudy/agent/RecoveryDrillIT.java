package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.cli.Shell;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Dockerd;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.Subject.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A box with an ordinary, a bound, a moved and an adopted app, and one with data in its own folder,
 * is deleted with its engine, and comes back by its recovery sheet: from a neighbour, from a USB
 * disk, and from the disk of its backups.
 */
@Timeout(1200)
final class RecoveryDrillIT {
  private static final List<String> APPS = List.of("plain", "bound", "moved", "shop", "local");
  private static final String COMPOSE =
      """
      services:
        app:
          image: %s
          network_mode: none
          entrypoint: [sh, -c, "touch /data/installed; trap 'exit 0' TERM; sleep 10000 & wait"]
          volumes: ["%s:/data"]
      volumes: {data: {}}
      """;

  @TempDir private Path folder;
  private final List<Path> mounted = new ArrayList<>();
  private Dockerd dockerd;
  private int boxes;
  private int cellarPort;

  @BeforeEach
  void prepare() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/restic")), "needs restic");
    for (String disk : List.of("usb", "big")) {
      Path place = Files.createDirectory(folder.resolve(disk));
      Exec.run("mount", "-t", "tmpfs", "-o", "size=1g", disk, place.toString());
      mounted.add(place);
    }
    cellarPort = Ports.free();
    newBox();
  }

  @AfterEach
  void end() throws Exception {
    if (dockerd != null) {
      dockerd.close();
    }
    for (Path place : mounted) {
      Exec.run("umount", "--lazy", place.toString());
    }
  }

  private Path box(String path) {
    return folder.resolve("box").resolve(path);
  }

  private String sheet() {
    return folder.resolve("sheet.txt").toString();
  }

  private void newBox() throws Exception {
    if (dockerd != null) {
      dockerd.close();
      SafeFile.deleteTree(box(""));
    }
    Files.createDirectories(box("etc"));
    dockerd = Dockerd.start(Files.createDirectory(folder.resolve("engine" + boxes++)));
  }

  private RunningAgent attic() throws Exception {
    Files.writeString(
        Files.createDirectories(box("etc/conf.d")).resolve("10-places.yaml"),
        "node: {data: '%s'}\ncontainers: {engine: '%s'}\n".formatted(box("state"), dockerd.host()));
    return RunningAgent.embedded(
        "attic",
        Ports.free(),
        box("etc"),
        ", join: ['127.0.0.1:%d'], profile: local".formatted(cellarPort),
        "services: {copies: {enabled: true, own: {trials: false}}}");
  }

  private static String run(RunningAgent agent, String line) {
    RunningAgent.Result result = agent.run(line.split(" ", -1));
    assertThat(result.exit()).as("%s: %s", line, result.output()).isZero();
    return result.output();
  }

  private String in(String app, String script) throws Exception {
    return dockerd.docker(
        "exec", dockerd.container(app, "app"), "sh", "-euc", "cd /data; " + script);
  }

  private Map<String, String> content(List<String> apps) throws Exception {
    Map<String, String> all = new TreeMap<>();
    for (String app : apps) {
      all.put(app, in(app, "sha256sum photo; stat -c '%u %a' photo"));
    }
    return all;
  }

  private Path compose(Path project, Object source) throws IOException {
    return Files.writeString(
        Files.createDirectories(project).resolve("docker-compose.yml"),
        COMPOSE.formatted(Dockerd.BUSYBOX, source));
  }

  private void install(RunningAgent attic) throws Exception {
    Path photos = Files.createDirectories(box("srv/photos"));
    run(attic, "stack create plain -f " + compose(box("upload"), "data"));
    run(
        attic,
        "stack create bound -f " + compose(box("upload"), photos) + " --allow bind:" + photos);
    run(attic, "stack create local -f " + compose(box("upload"), "./db"));
    in("local", "ln -s /var/run/db.sock db.sock");
    run(attic, "stack create moved -f " + compose(box("upload"), "data"));
    run(attic, "stack move moved --to " + folder.resolve("big"));
    Exec.run(
        "docker-compose",
        "-H",
        dockerd.host(),
        "-f",
        compose(box("srv/shop"), "./orders").toString(),
        "up",
        "-d");
    run(attic, "stack adopt shop");
    for (String app : APPS) {
      in(app, "head -c 300000 /dev/urandom >photo; chown 33 photo; chmod 640 photo");
      run(
          attic,
          "backup schedule "
              + app
              + " --day "
              + LocalDate.now(ZoneOffset.UTC)
                  .plusDays(3)
                  .getDayOfWeek()
                  .name()
                  .toLowerCase(Locale.ROOT)
              + " --at 03:00");
      run(attic, "backup create " + app);
    }
  }

  private void protect(RunningAgent attic, RunningAgent cellar) throws Exception {
    assertThat(run(attic, "backup status")).containsPattern("bound +no .*on this box only");
    String early = code(run(attic, "backup sheet"));
    run(attic, "backup sheet --saved " + early);
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> attic.run("copies", "ask", "cellar").exit() == 0);
    run(attic, "copies add usb " + folder.resolve("usb"));
    assertThat(attic.run("copies", "now").exit()).as("while the neighbour has not agreed").isOne();
    run(cellar, "copies allow attic 500m");
    run(attic, "copies now");
    assertThat(attic.run("doctor").output()).contains("the recovery sheet is not saved");
    assertThat(attic.run("backup", "sheet", "--saved", early).output()).contains("not the one on");
    String text = run(attic, "backup sheet");
    Files.writeString(Path.of(sheet()), text);
    run(attic, "backup sheet --saved " + code(text).toUpperCase(Locale.ROOT));
    run(attic, "copies trial moved");
    assertThat(run(attic, "backup status"))
        .containsPattern("moved +yes")
        .containsPattern("plain +not sure");
  }

  private static String code(String sheet) {
    return sheet.replaceAll("(?s).*--saved (\\w+).*", "$1");
  }

  /** Damages the photos of all apps on the box; the copies must repair each. */
  @BreaksSubject(Kind.BACKUP)
  private void healsFromACopy(RunningAgent attic) throws Exception {
    assertThat(attic.run("doctor", "--subjects").output()).containsPattern("backup moved +ok");
    try (Stream<Path> files = Files.walk(box("state/backups/repository/restic/data"))) {
      for (Path pack : files.filter(it -> it.toFile().length() > 300_000).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        bytes[bytes.length / 2] ^= 1;
        Files.write(pack, bytes);
      }
    }
    assertThat(attic.run("backup", "check").output()).contains("These backups are missing files");
    assertThat(attic.run("doctor", "--subjects").output()).containsPattern("backup moved +failing");
    run(attic, "copies now");
    run(attic, "backup check");
    assertThat(attic.run("doctor").output()).contains("damaged files were found");
  }

  private void plainResticOpens(Path repository, String passwordPattern) throws Exception {
    String password =
        Files.readString(Path.of(sheet())).replaceAll("(?s).*" + passwordPattern + ".*", "$1");
    assertThat(
            Exec.run(
                "env",
                "RESTIC_PASSWORD=" + password,
                "restic",
                "--no-cache",
                "--no-lock",
                "--repo",
                repository.toString(),
                "snapshots"))
        .contains(APPS);
  }

  private String restoreFrom(
      String place, Map<String, String> expected, Consumer<RunningAgent> then) throws Exception {
    Shell shell = new Shell(box("etc/sock"));
    FutureTask<Integer> restore =
        new FutureTask<>(
            () ->
                shell.run(
                    "restore",
                    "--from=" + place,
                    "--sheet=" + sheet(),
                    "--yes",
                    "--config=" + box("etc/cloudy.yaml"),
                    "--data=" + box("state")));
    Supplier<String> said = () -> shell.out() + shell.err();
    new Thread(restore).start();
    try {
      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> restore.isDone() || said.get().contains("Start the agent now"));
      try (RunningAgent attic = attic()) {
        assertThat(restore.get()).as(said).isZero();
        assertThat(content(APPS)).as(run(attic, "stack ls")).isEqualTo(expected);
        then.accept(attic);
        return said.get();
      }
    } finally {
      restore.cancel(true);
    }
  }

  private static void copiesGoOn(RunningAgent attic) {
    assertThat(run(attic, "copies now")).contains("cellar: has copies of all backups");
  }

  @Test
  void everyKindOfAppComesBackWithTheSheetAlone() throws Exception {
    Map<String, String> saved;
    String offer =
        "services: {copies: {enabled: true, offer: {room: 1g, port: %d}}}".formatted(Ports.free());
    try (RunningAgent cellar =
        RunningAgent.embedded(
            "cellar",
            cellarPort,
            Files.createDirectory(folder.resolve("cellar")),
            ", profile: local",
            offer)) {
      Map<String, String> newer;
      try (RunningAgent attic = attic()) {
        assertThat(box("state/identity/backups.key")).as("before any backup").exists();
        install(attic);
        protect(attic, cellar);
        healsFromACopy(attic);
        saved = content(APPS);
        in("moved", "echo since the backup >>photo");
        newer = content(APPS);
      }
      Files.move(box("state/backups"), folder.resolve("survivor"));
      newBox();
      assertThat(restoreFrom("cellar", newer, attic -> {}))
          .contains("the node attic", "stack and data of plain", "are back", "was found here");

      newBox();
      Exec.run("umount", "--lazy", mounted.remove(1).toString());
      assertThat(restoreFrom("usb", saved, RecoveryDrillIT::copiesGoOn))
          .as("without the big disk")
          .doesNotContain("was found here");
    }

    plainResticOpens(
        folder.resolve("usb/cloudy-copies").toFile().listFiles(File::isDirectory)[0].toPath(),
        " ([0-9a-f]{64})");
    plainResticOpens(folder.resolve("survivor/repository/restic"), "Local password: (\\S+)");
    newBox();
    Files.move(
        folder.resolve("survivor"), Files.createDirectories(box("state")).resolve("backups"));
    try (RunningAgent attic = attic()) {
      String id = run(attic, "backup ls").replaceAll("(?s).*(plain_\\S+).*", "$1");
      assertThat(attic.run("backup", "restore", id).output()).contains("cloudy backup unlock");
      run(attic, "backup unlock --sheet " + sheet());
      run(attic, "backup restore " + id);
      run(attic, "backup create plain");
      assertThat(saved).containsAllEntriesOf(content(List.of("plain")));
    }
  }
}
