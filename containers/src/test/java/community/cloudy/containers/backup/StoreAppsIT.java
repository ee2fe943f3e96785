package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.Form;
import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stores.Imported;
import community.cloudy.containers.stores.StoreReading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An app of a store, which expects of its system more than Compose does, on a real engine. */
final class StoreAppsIT {
  private static final String COMPOSE =
      """
      services:
        app_proxy:
          environment: {APP_HOST: pads_web_1, APP_PORT: 8080}
        web:
          image: example/pads:2
          command: sh -ec "wget -q -O- http://pads_db_1:8080/start.conf && exec stand-in 8080"
          depends_on: [db]
          volumes: ["${APP_DATA_DIR}/data/db:/all:ro"]
        db:
          image: example/db:1
          user: "1000:1000"
          command: sh -ec "cat /keep/start.conf > /keep/mine && exec httpd -f -p 8080 -h /keep"
          environment: [DB_PASSWORD=moneyprinter1]
          volumes: ["${APP_DATA_DIR}/data/db:/keep"]
      """;

  @TempDir Path temp;

  @Test
  void findsItsFoldersOwnedAndFilled() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    Path app = Files.createDirectories(temp.resolve("pads/data/db")).resolve("../..").normalize();
    Files.writeString(app.resolve("umbrel-app.yml"), "{id: pads, name: Pads, port: 8222}");
    Files.writeString(app.resolve("docker-compose.yml"), COMPOSE);
    Files.writeString(app.resolve("data/db/start.conf"), "first");
    Imported imported = StoreReading.one(app);
    Map<String, byte[]> files =
        Form.fill(imported.folder(), Map.of(), port -> true, new Random(1)).content(Map.of());

    try (SavingNode node =
        SavingNode.withArchives(
            temp.resolve("node"), "example/pads:2", "example/db:1", "busybox:1.37")) {
      node.stacks().create("pads", new StackFiles(new TreeMap<>(files)), "anna", Progress.NONE);

      assertThat(node.stacks().get("pads").services().orElseThrow())
          .filteredOn(service -> !service.name().equals("first-run"))
          .hasSize(2)
          .allMatch(service -> service.state() == ServiceState.State.OK);
      String look = "cd /v && stat -c '%n %u' . mine start.conf";
      assertThat(
              node.dockerd()
                  .docker("run", "--rm", "-v", "pads_all:/v", "stand-in:1", "sh", "-c", look)
                  .lines())
          .containsExactly(". 1000", "mine 1000", "start.conf 1000");
    }
  }
}
