package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.ScratchPlaces;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.model.TriedStack;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Ports and names that follow from the node, and not from what a person wrote. */
final class DerivedNamesTest {
  private static Yaml.Fields model(String text) {
    return YamlReader.read("run.yaml", text);
  }

  @Test
  void onlyAddressesThatNobodyWroteAreTakenOut() {
    Yaml.Fields run =
        model(
            "services: {web: {ports: [\"10.1.2.3:80:80/tcp\", \"10.1.2.3::81/tcp\","
                + " \"192.168.1.5:82:82/tcp\", \"[fe80::1]:83:83/tcp\"]}}");
    StackFiles files = StackFiles.of("image: 10.1.2.3:5000/x\nports: [\"192.168.1.5:82:82\"]");

    String dropped = YamlWriter.write(DerivedAddresses.dropped(run, files));

    assertThat(dropped)
        .contains("\"80:80/tcp\"", "\":81/tcp\"", "\"192.168.1.5:82:82/tcp\"", "\"83:83/tcp\"");
  }

  @Test
  void aCopyMovesPortsThatAreTakenAndHasItsOwnNames() {
    Yaml.Fields run =
        model(
            """
            services:
              web: {container_name: web, ports: ["127.0.0.1:8080:80/tcp", "127.0.0.1:8081:81/tcp"]}
              db: {container_name: db, ports: [{target: 5432, published: "8082"}]}
            volumes: {data: {name: web_data}, films: {external: true, name: films}}
            """);
    Map<String, String> moved =
        CopiedStack.ports(run, (address, port) -> port != 8080 && port != 8081);

    assertThat(moved).containsEntry("8080", "8082").containsEntry("8081", "8083");
    assertThat(YamlWriter.write(CopiedStack.of(run, moved)))
        .contains("127.0.0.1:8082:80/tcp", "127.0.0.1:8083:81/tcp", "\"name\": \"films\"")
        .doesNotContain("container_name", "web_data");
  }

  @Test
  void aTrialReachesNobodyAndNobodyReachesIt() {
    Yaml.Fields run =
        model(
            """
            services:
              web:
                ports: ["80:80"]
                labels: {cloudy.service.type: website}
                devices: [/dev/ttyUSB0]
                network_mode: host
                volumes:
                  - "/staging/site:/site:rw"
                  - "/srv/films:/films:rw"
                  - {type: volume, source: shared, target: /shared}
                  - {type: volume, source: own, target: /own}
              db: {networks: {inner: {ipv4_address: 172.20.0.9, aliases: [store]}}}
              vpn: {network_mode: "service:web"}
            networks: {inner: {ipam: {config: [{subnet: 172.20.0.0/16}]}}, proxy: {external: true}}
            volumes: {shared: {external: true}, own: {}}
            """);

    Yaml.Fields tried =
        TriedStack.of(
            run, Path.of("/staging"), false, new ScratchPlaces(List.of()), LinkedFolders.NONE);

    assertThat(YamlWriter.write(tried))
        .contains("/staging/site:/site:rw", "store", "service:web")
        .doesNotContain(
            "/srv/films",
            "\"shared\"",
            "ports",
            "labels",
            "devices",
            "172.20",
            "external: true}",
            "host");
    for (String network : List.of("inner", "proxy", "default")) {
      assertThat(tried.object("networks").object(network).text("internal")).contains("true");
    }
  }

  @Test
  void readsTheJournalOfTheFirstRelease() throws Exception {
    String first =
        "{\"up\":true,\"applied\":3,\"intended\":0,\"folder\":\"\",\"file\":\"compose.yaml\","
            + "\"problem\":\"\"}";

    Journal journal =
        new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readValue(first, Journal.class);

    assertThat(journal).isEqualTo(Journal.NEW.with(StackRecord.NEW.withUp(true).withApplied(3)));
    assertThat(journal.ended(Set.of("job")).with(StackRecord.NEW).ended()).containsExactly("job");
  }

  @Test
  void aRestoreTestMountsCopiesOfWhatWasSavedAndEmptyFoldersForTheRest() {
    Yaml.Fields model =
        YamlReader.read(
            "model",
            """
            services:
              app:
                volumes:
                  - /srv/app/db:/db:rw
                  - /srv/app/app.conf:/app.conf:ro,z
                  - /srv/apples:/apples:rw
                  - films:/films:ro
                  - {type: volume, source: old, target: /old, volume: {nocopy: true}}
            volumes:
              old: {external: true, name: archive}
              films: {driver_opts: {type: none, o: bind, device: /srv/films}}
            """);

    Yaml.Fields tried =
        TriedStack.of(
            model,
            Path.of("/test"),
            false,
            new ScratchPlaces(List.of("/srv/app", "archive")),
            LinkedFolders.NONE);

    assertThat(YamlWriter.write(tried))
        .contains(
            "/test/.cloudy-scratch/0/db:/db:rw",
            "/test/.cloudy-scratch/0/app.conf:/app.conf:ro",
            ScratchPlaces.empty(Path.of("/test"), "/srv/apples") + ":/apples:rw",
            "films:/films:ro",
            "/test/.cloudy-scratch/1")
        .doesNotContain("nocopy", "/srv/");
  }
}
