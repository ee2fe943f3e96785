package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.cli.Shell;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.ServiceModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops each bundled module of one agent, with its real program. */
final class ModuleStopIT {
  private static final Duration SOON = Duration.ofMinutes(3);
  private static final String SETTINGS =
      """
      services:
        bind: {recursion: false, port: PORT, control_port: PORT, statistics_port: PORT}
        copies: {offer: {room: 1g, port: PORT}}
        graphs: {snpservices: {port: PORT}}
        images: {port: PORT, engine_port: PORT}
        peerstreamer: {engine: segments, port: PORT}
        relay: {address: 127.0.0.1, listen: [127.0.0.1], port: PORT}
        squid: {port: PORT}
        syncthing: {port: PORT, gui_port: PORT, local_discovery: false}
        time: {internet: false, battery: true, port: PORT}
        web: {https_port: PORT, http_port: PORT}
      """;

  @TempDir private Path folder;

  @Test
  void noModuleWritesAFileAfterItsStop() throws Exception {
    for (String program :
        List.of(
            "sbin/named",
            "sbin/squid",
            "sbin/haproxy",
            "sbin/chronyd",
            "bin/caddy",
            "bin/syncthing",
            "bin/ffmpeg",
            "bin/restic")) {
      assumeTrue(Files.isExecutable(Path.of("/usr", program)), "needs " + program);
    }
    // Squid and named run as users of their own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    String settings =
        Pattern.compile("PORT").matcher(SETTINGS).replaceAll(any -> String.valueOf(Ports.free()));
    Path config =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            """
        node: {name: attic, data: %1$s/state}
        gossip: {bind: 127.0.0.1:%2$d}
        discovery: {mdns: false}
        api: {listen: 127.0.0.1:%3$d, socket: %1$s/sock}
        containers: {engine: 'unix://%1$s/no-docker'}
        """
                    .formatted(folder, Ports.free(), Ports.free())
                + settings);
    List<String> ids = bundled();
    assertThat(ids).contains("bind", "web");
    Map<String, Map<Path, FileTime>> atStop = new TreeMap<>();
    Runnable stopAgent = RunningAgent.embed(config);
    try {
      ids.forEach(id -> module("enable", id));
      for (String id : ids) {
        await()
            .atMost(SOON)
            .untilAsserted(
                () ->
                    assertThat(module("ls"))
                        .containsPattern(
                            id
                                + " +running +"
                                + (Files.exists(folder.resolve("state/services/" + id + "/run"))
                                    ? "ok"
                                    : "")));
        // All of its periodic tasks are due right after a start.
        module("restart", id);
        module("stop", id);
        atStop.put(id, files(id));
      }
      await().atMost(SOON).untilAsserted(() -> assertThat(runningCode(ids)).isEmpty());
    } finally {
      stopAgent.run();
      RunningAgent.endServices(folder);
    }
    for (String id : ids) {
      assertThat(files(id)).as(id).isEqualTo(atStop.get(id));
    }
  }

  private String module(String... words) {
    Shell shell = new Shell(folder.resolve("sock"));
    int exit =
        shell.run(Stream.concat(Stream.of("module"), Stream.of(words)).toArray(String[]::new));
    assertThat(exit).as("%s: %s", List.of(words), shell.err()).isZero();
    return shell.out();
  }

  private static List<String> bundled() {
    List<String> ids = new ArrayList<>();
    for (ServiceModule<?, ?> module : ServiceLoader.load(ServiceModule.class)) {
      if (module.getClass().getName().matches("community.cloudy.services.(?!example).*")) {
        ids.add(module.descriptor().id());
      }
    }
    return ids;
  }

  private static List<String> runningCode(List<String> ids) {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .map(StackTraceElement::toString)
        .filter(frame -> ids.stream().anyMatch(id -> frame.contains(".services." + id + ".")))
        .toList();
  }

  private Map<Path, FileTime> files(String id) throws IOException {
    Map<Path, FileTime> modified = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder.resolve("state/services").resolve(id))) {
      for (Path file : all.toList()) {
        modified.put(file, Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS));
      }
    }
    return modified;
  }
}
