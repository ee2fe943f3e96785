package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.StreamerDouble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs what stands in {@code dashboard/e2e}: Chromium on the pages of a real community. Each suite
 * has its own, so that any of them can run alone, or beside another.
 */
@Timeout(value = 50, unit = TimeUnit.MINUTES)
@Tag("long-lived")
@Tag("of-dashboard")
final class DashboardIT {
  private static final List<String> PROGRAMS =
      List.of(
          "/usr/bin/serf",
          "/usr/bin/restic",
          "/usr/bin/syncthing",
          "/usr/sbin/squid",
          "/usr/sbin/named",
          "/usr/sbin/snmpd",
          "/usr/bin/ffmpeg",
          "/usr/bin/docker-compose",
          "/usr/bin/curl",
          "/usr/bin/bzip2");

  @TempDir private Path folder;

  @AfterEach
  void endServices() throws Exception {
    RunningAgent.endServices(folder.resolve("community/attic"));
    RunningAgent.endServices(folder.resolve("community/roof"));
  }

  @Test
  void peopleComeInFindServicesAndTurnModulesOn() throws Exception {
    run("community");
  }

  @Test
  @Tag("own-jvm")
  void foldersAndVideoAreSharedWithAnotherNode() throws Exception {
    run("sharing");
  }

  @Test
  @Tag("own-jvm")
  void stacksAndAppsAreMadeUpdatedAndBroughtBack() throws Exception {
    run("apps");
  }

  @Test
  @Tag("own-jvm")
  @Tag("every-day")
  void everydayTasksTakeFewPresses() throws Exception {
    run("tasks");
  }

  @Test
  @Tag("own-jvm")
  void everyPageFitsAndIsSafeAndRarerTasksTakeFewPresses() throws Exception {
    run("pages");
  }

  private void run(String suite) throws Exception {
    assumeTrue(Files.isExecutable(Chromium.PROGRAM), "needs chromium at " + Chromium.PROGRAM);
    for (String program : PROGRAMS) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    // The programs of modules give up their rights, and must still find their files.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path output = folder.resolve("output");

    try (Dockerd dockerd = Dockerd.start(Files.createDirectory(folder.resolve("engine")));
        Slapd slapd = Slapd.start(Files.createDirectory(folder.resolve("directory")));
        CommandSocket commands = new CommandSocket(folder.resolve("commands"))) {
      ProcessBuilder tests =
          new ProcessBuilder("npm", "run", "--silent", "e2e")
              .directory(Path.of("dashboard").toAbsolutePath().toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      tests.environment().put("CLOUDY_SUITE", suite);
      tests.environment().put("CLOUDY_COMMANDS", commands.path());
      tests.environment().putAll(surroundings(dockerd, slapd));
      Process run = tests.start();

      assertThat(run.waitFor(48, TimeUnit.MINUTES)).as("the tests end").isTrue();
      assertThat(run.exitValue()).as(failures(Files.readAllLines(output))).isZero();
      assertThat(Files.readString(output)).contains("# skipped 0", "# todo 0");
      Files.readAllLines(output).stream()
          .filter(line -> line.matches(" *# .*(presses|Mbit/s).*"))
          .forEach(System.out::println);
    }
  }

  /** Returns what each test that failed says, then the counts: a summary keeps only the start. */
  private static String failures(List<String> lines) {
    List<String> told = new ArrayList<>();
    StringBuilder failed = new StringBuilder();
    StringBuilder counts = new StringBuilder();
    for (String line : lines) {
      String word = line.strip();
      if (line.startsWith("# ") || word.matches("(not ok|ok|# Subtest:|1\\.\\.) ?.*")) {
        told.add(failed.toString());
        failed.setLength(0);
      }
      // An error outside any test, as in a handler of a route, is only told in a comment.
      if (line.matches("# ([a-z]+ [0-9]+|(Error|Warning): .*)")) {
        counts.append(line).append('\n');
      } else if (word.startsWith("not ok") || !failed.isEmpty()) {
        failed.append(line).append('\n');
      }
    }
    told.add(failed.toString());
    // What holds a test that failed says nothing of its own.
    told.removeIf(text -> text.contains("subtestsFailed"));
    return String.join("", told) + counts;
  }

  private Map<String, String> surroundings(Dockerd dockerd, Slapd slapd) throws Exception {
    return Map.of(
        "CLOUDY_FOLDER",
        Files.createDirectory(folder.resolve("community")).toString(),
        "CLOUDY_ENGINE",
        dockerd.host(),
        "CLOUDY_IMAGE",
        Dockerd.BUSYBOX,
        "CLOUDY_LDAP",
        "ldap://127.0.0.1:" + slapd.port(),
        "CLOUDY_LDAP_PASSWORD",
        Slapd.PASSWORD,
        "CLOUDY_STREAMER",
        StreamerDouble.install(folder, "streamer-double", "classic").toString());
  }
}
