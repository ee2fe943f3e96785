package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What copies for a neighbour take, and copies of databases that are written without a pause: each
 * must start, and have all that was committed before it was begun. Needs Debian's PostgreSQL and
 * MariaDB, which the suite does not install; see the page on performance.
 */
@Timeout(1800)
final class ParcelBenchmark {
  private static final int COPIES = 5;
  private static final String ROW =
      "insert into rows_(t) select '" + "x".repeat(500) + "' from ten";
  private static final String TABLES =
      "create table ten(n int); insert into ten values (0),(1),(2),(3),(4),(5),(6),(7),(8),(9);"
          + " create table rows_(t text)";

  /** Shell commands that make one, run it, and have it do a statement. */
  private record Database(String name, String make, String run, String sql) {}

  @Test
  void eachCopyStartsWithAllThatWasCommitted(@TempDir Path folder) throws Exception {
    String bin = "$$(ls -d /usr/lib/postgresql/*/bin)";
    try (SavingNode node = SavingNode.start(folder, List.of(), SavingNode.laid(folder))) {
      for (Database one :
          List.of(
              new Database(
                  "sqlite",
                  "sqlite3 /data/db pragma\\ journal_mode=wal",
                  "exec sleep 9999",
                  "sqlite3 -cmd '.timeout 9000' /data/db"),
              new Database(
                  "postgres",
                  bin + "/initdb -U u --no-locale /data/db",
                  "rm -f /data/db/postmaster.pid; exec " + bin + "/postgres -D /data/db -k /tmp",
                  "/usr/lib/postgresql/*/bin/psql -h /tmp -U u -d postgres -tA -c"),
              new Database(
                  "mariadb",
                  "mariadb-install-db --no-defaults --datadir=/data/db --force; mkdir /data/db/d",
                  "exec /usr/sbin/mariadbd --no-defaults --datadir=/data/db --socket=/tmp/s --skip-grant-tables",
                  "mariadb --no-defaults -S /tmp/s -N d -e"))) {
        prove(node, one);
      }
    }
  }

  private static void prove(SavingNode node, Database one) throws Exception {
    String copy = one.name() + "-copy";
    for (String stack : List.of(one.name(), copy)) {
      for (String path :
          List.of("/usr", "/usr/lib", "/usr/lib64", "/etc/passwd", "/etc/alternatives")) {
        node.stacks().grant(stack, Grant.parse("bind:" + path), "ana");
      }
    }
    String compose =
        """
        services:
          db:
            image: %s
            init: true
            environment: {PATH: "/usr/bin:/usr/sbin:/bin"}
            tmpfs: [/tmp]
            volumes: [data:/data, "/usr:/usr:ro", "/usr/lib:/lib:ro", "/usr/lib64:/lib64:ro", "/etc/passwd:/etc/passwd:ro", "/etc/alternatives:/etc/alternatives:ro"]
            command:
              - sh
              - -c
              - |
                chown 65534 /data; chmod 1777 /tmp; cd /data
                exec setpriv --reuid=65534 --regid=65534 --clear-groups bash -c 'test -e /data/db || { %s; }; %s'
        volumes: {data: {}}
        """
            .formatted(Dockerd.BUSYBOX, one.make(), one.run());
    node.stacks().create(one.name(), StackFiles.of(compose), "ana", Progress.NONE);
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> sql(node, one, one.name(), "select 1").equals("1"));
    sql(node, one, one.name(), TABLES);
    node.dockerd()
        .docker(
            "exec",
            "-d",
            "-u",
            "65534",
            one.name() + "_db_1",
            "sh",
            "-c",
            "while :; do " + one.sql() + " \"$0\"; done",
            ROW);
    Parcel parcel = node.backups().parcel(one.name(), "p".repeat(43));
    for (int i = 0; i < COPIES; i++) {
      long before = count(node, one, one.name());
      Parcel.Copy made = parcel.pack(one.name(), Progress.NONE);
      long frozen = frozen(node);
      parcel.show(made, copy, Progress.NONE);
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() -> count(node, one, copy) >= before);
      assertThat(count(node, one, copy) % 10).as("rows of half a statement").isZero();
      System.out.printf(
          "%s: frozen for %d ms; %d rows before, %d in the copy%n",
          one.name(), frozen, before, count(node, one, copy));
    }
    List.of(one.name(), copy).forEach(stack -> node.stacks().remove(stack, false, Progress.NONE));
  }

  /** Returns for how many milliseconds a container was frozen last. */
  private static long frozen(SavingNode node) throws Exception {
    long[] times =
        node.dockerd()
            .docker(
                "events",
                "--since=1",
                "--until=" + (Instant.now().getEpochSecond() + 1),
                "-f=event=pause",
                "-f=event=unpause",
                "--format={{.TimeNano}}")
            .lines()
            .mapToLong(Long::parseLong)
            .toArray();
    return (times[times.length - 1] - times[times.length - 2]) / 1_000_000;
  }

  private static double seconds(Callable<?> work) throws Exception {
    long begun = System.nanoTime();
    work.call();
    return (System.nanoTime() - begun) / 1e9;
  }

  @Test
  void filesBesidePlainRestic(@TempDir Path folder) throws Exception {
    Map<String, String> few = files(10, Files.createDirectory(folder.resolve("few")));
    Map<String, String> many = files(100, Files.createDirectory(folder.resolve("many")));
    System.out.println(
        "| s; in brackets plain restic | 10,000 files, 200 MB | 100,000 files, 2 GB |");
    few.forEach((row, it) -> System.out.printf("| %s | %s | %s |%n", row, it, many.get(row)));
  }

  private static Map<String, String> files(int thousands, Path folder) throws Exception {
    Map<String, String> rows = new LinkedHashMap<>();
    try (SavingNode node = SavingNode.start(folder, List.of(), SavingNode.laid(folder))) {
      String data = createWriter(node, thousands);
      String restic = "RESTIC_PASSWORD=x restic --no-cache -q -r " + folder + "/plain ";
      Exec.run("sh", "-c", restic + "init");
      Parcel here = node.backups().parcel("here", "p".repeat(43));
      Parcel there = node.backups().parcel("there", "p".repeat(43));
      Deque<Parcel.Copy> copies = new ArrayDeque<>();
      for (String step : List.of("the first replica", "an update, with 1 MB more")) {
        Exec.run("sh", "-c", "head -c 1000000 /dev/urandom >$0/new; sync; sleep 3", data);
        double ours = seconds(() -> copies.offerFirst(here.pack("files", Progress.NONE)));
        rows.put(step, beside(ours, restic + "backup " + data));
        rows.put(step + ": the app is paused", "%.1f".formatted(frozen(node) / 1e3));
        rows.put(
            step + ": the standby imports and unpacks it",
            "%.1f".formatted(seconds(() -> take(here, there, copies.getFirst()))));
      }
      double up = failOver(node, there, copies.getFirst(), "standby", thousands);
      rows.put("failover to a healthy app", "%.1f".formatted(up));
      up = failOver(node, there, copies.getFirst(), "crowded", thousands);
      rows.put(
          "the same without an unpacked replica",
          beside(up, restic + "restore latest --target " + folder + "/back"));
    }
    return rows;
  }

  /** Returns the folder of an app that writes to two of its folders all the time. */
  private static String createWriter(SavingNode node, int thousands) throws Exception {
    String compose =
        """
        services:
          app:
            image: %s
            init: true
            volumes: [data:/data]
            command: [sh, -c, "while sleep 0.5; do date >/data/log; date >/data/1/aaa; done"]
        volumes: {data: {}}
        """
            .formatted(Dockerd.BUSYBOX);
    String data =
        node.dockerd()
            .docker(
                "volume",
                "create",
                "--label=com.docker.compose.project=files",
                "--label=com.docker.compose.volume=data",
                "files_data");
    data = node.engine().volumes().inspect(data).path();
    String fill =
        "cd %s; for d in $(seq %d); do mkdir $d; head -c 20000000 /dev/urandom | split -b 20000 -a 3 - $d/; done";
    Exec.run("sh", "-c", fill.formatted(data, thousands));
    node.stacks().create("files", StackFiles.of(compose), "ana", Progress.NONE);
    return data;
  }

  private static String beside(double ours, String plain) throws Exception {
    return "%.1f (%.1f)".formatted(ours, seconds(() -> Exec.run("sh", "-c", plain)));
  }

  private static Parcel.Copy take(Parcel here, Parcel there, Parcel.Copy copy) throws Exception {
    there.fetch(copy, here.pieces(copy.id()), here::open, () -> {});
    there.keepUnpacked(copy);
    return copy;
  }

  private static double failOver(
      SavingNode node, Parcel there, Parcel.Copy copy, String stack, int thousands)
      throws Exception {
    Exec.run("sync");
    double up =
        seconds(
            () -> {
              there.start(copy, stack, Progress.NONE);
              return 0;
            });
    assertThat(node.inVolume(stack + "_data", "ls %d | wc -l".formatted(thousands)))
        .isEqualTo("1000");
    return up;
  }

  private static long count(SavingNode node, Database one, String stack) throws Exception {
    return Long.parseLong(sql(node, one, stack, "select count(*) from rows_"));
  }

  private static String sql(SavingNode node, Database one, String stack, String statement)
      throws Exception {
    return node.dockerd()
        .docker(
            "exec", "-u", "65534", stack + "_db_1", "sh", "-c", one.sql() + " \"$0\"", statement);
  }
}
