package community.cloudy.containers.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.Field;
import community.cloudy.containers.apps.FieldKind;
import community.cloudy.containers.apps.Form;
import community.cloudy.containers.apps.Installation;
import community.cloudy.containers.apps.Language;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

final class ImportTest {
  private static final String CASAOS =
      """
      name: Sync_Box
      services:
        app:
          image: example/sync:1.2
          container_name: sync
          privileged: true
          network_mode: bridge
          cap_add: [NET_ADMIN]
          devices: ["/dev/dri:/dev/dri"]
          restart: unless-stopped
          deploy:
            resources:
              reservations:
                memory: 256M
          environment:
            PUID: $PUID
            TZ: $TZ
            SITE_NAME: home
            ADMIN_PASSWORD: casaos
            ODD: "$SOMETHING and 5$"
          ports:
            - target: 80
              published: "8384"
              protocol: tcp
            - "22000:22000/udp"
          volumes:
            - type: bind
              source: /DATA/AppData/$AppID/config
              target: /config
            - /var/run/docker.sock:/var/run/docker.sock
            - /media/films:/films
          x-casaos:
            envs:
              - container: SITE_NAME
                description: {en_us: "Site's name", ca_es: Nom}
              - container: ADMIN_PASSWORD
                description: {en_us: Password}
      x-casaos:
        architectures: [amd64, arm64, arm]
        main: app
        title: {en_us: Sync <b>Box</b>}
        tagline: {en_us: Keeps things the same, es_ES: Iguala cosas}
        description: {en_us: "Two\\nlines"}
        icon: https://cdn.example.org/icon.png
        index: /ui
        port_map: "8384"
      """;

  static JsonNode compose(Imported imported) {
    Object read =
        new Load(LoadSettings.builder().build())
            .loadFromString(imported.folder().text(AppFolder.COMPOSE));
    return new ObjectMapper().valueToTree(read);
  }

  private static String notes(Imported imported) {
    return String.join("\n", imported.notes());
  }

  @Test
  void importsALegacyTemplate() {
    Imported imported =
        LegacyTemplate.read(
            """
            {"appname": "Etherpad", "description": "Shared pads", "image": "chorn/etherpad:1.8",
             "ports": {"9001": "9001"}, "options": {"ADMIN_USER": "admin", "ADMIN_PASS": "1234"},
             "volumes": {"/tmp/data": "/data"}, "misc": {"net": "host"}, "links": ["mongodb"],
             "arch": ["amd64", "armhf", "mips"]}
            """);
    App app = imported.folder().app();
    assertThat(app.id().value()).isEqualTo("etherpad");
    assertThat(app.architectures()).containsExactlyInAnyOrder("amd64", "armhf");
    assertThat(app.fields())
        .extracting(Field::name)
        .containsExactly("PORT", "ADMIN_USER", "ADMIN_PASS");
    assertThat(app.fields().get(2).kind()).isInstanceOf(FieldKind.Generated.class);
    assertThat(app.backup().skip()).isEmpty();
    JsonNode service = compose(imported).at("/services/app");
    assertThat(service.at("/volumes/0").asText()).isEqualTo("data:/data");
    assertThat(service.at("/ports/0").asText()).isEqualTo("${PORT}:9001");
    assertThat(service.has("network_mode")).isFalse();
    assertThat(notes(imported))
        .contains("left out: the flag net=host", "the link to the container mongodb", "/tmp/data");
    Installation made = Form.fill(imported.folder(), Map.of(), port -> true, new Random(1));
    assertThat(made.variables().get("ADMIN_PASS")).isNotEqualTo("1234").hasSize(32);
  }

  @Test
  void saysArgumentsAndVersionsThatAreMissing() {
    Imported imported =
        LegacyTemplate.read("{\"appname\": \"MongoDB\", \"image\": \"mongo:latest --smallfiles\"}");
    assertThat(compose(imported).at("/services/app/image").asText()).isEqualTo("mongo:latest");
    assertThat(notes(imported))
        .contains("arguments after the image, --smallfiles", "no fixed version");
  }

  @Test
  void importsTheOlderLines() {
    Imported imported =
        LegacyTemplate.read(
            """
            Name=lychee-docker
            Run=docker run -d --privileged -p 8118:80 kdelfour/lychee-docker
            Img=kdelfour/lychee-docker
            Pub=8118:80
            """);
    assertThat(compose(imported).at("/services/app/ports/0").asText()).isEqualTo("${PORT}:80");
    assertThat(imported.folder().app().fields().get(0).fallback()).contains("8118");
    assertThat(notes(imported)).contains("--privileged");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[]",
        "{\"appname\": \"x\"}",
        "{\"appname\": \"x\", \"image\": \"$(reboot)\"}",
        "{\"appname\": \"x\", \"image\": \"-v/:/host\"}",
        "{\"appname\": [1], \"image\": \"x\"}"
      })
  void refusesWhatIsNoTemplate(String text) {
    assertThatThrownBy(() -> LegacyTemplate.read(text)).isInstanceOf(AppException.class);
  }

  @Test
  void keepsWhatACasaosAppAsksFor() {
    Imported imported = CasaosApp.read(CASAOS);
    App app = imported.folder().app();
    assertThat(app.id().value()).isEqualTo("sync-box");
    assertThat(app.title().in(Language.EN)).isEqualTo("Sync  b Box /b");
    assertThat(app.tagline().in(Language.ES)).isEqualTo("Iguala cosas");
    assertThat(app.memory()).isEqualTo(256L << 20);
    assertThat(app.architectures()).containsExactlyInAnyOrder("amd64", "arm64", "armhf");
    assertThat(app.announces().get(0).path()).contains("/ui");
    assertThat(app.fields())
        .extracting(Field::name)
        .containsExactly(
            "HTTP_PORT",
            "MEMORY",
            "SITE_NAME",
            "ADMIN_PASSWORD",
            "SOMETHING",
            "FOLDER_FILMS",
            "PORT_22000");
    assertThat(app.fields().get(2).label().in(Language.CA)).isEqualTo("Nom");

    JsonNode service = compose(imported).at("/services/app");
    assertThat(service.has("container_name")).isFalse();
    assertThat(service.at("/networks/default/aliases/0").asText()).isEqualTo("sync");
    assertThat(service.at("/privileged").asBoolean()).isTrue();
    assertThat(service.at("/cap_add/0").asText()).isEqualTo("NET_ADMIN");
    assertThat(service.at("/devices/0").asText()).isEqualTo("/dev/dri:/dev/dri");
    assertThat(service.at("/volumes/1").asText())
        .isEqualTo("/var/run/docker.sock:/var/run/docker.sock");
    assertThat(service.at("/volumes/2").asText()).isEqualTo("${FOLDER_FILMS}:/films");
    assertThat(service.at("/volumes/0").asText()).isEqualTo("config:/config");
    assertThat(service.at("/environment/PUID").asText()).isEqualTo("1000");
    assertThat(service.at("/environment/TZ").asText()).isEqualTo("Etc/UTC");
    assertThat(service.at("/environment/ODD").asText()).isEqualTo("${SOMETHING} and 5$$");
    assertThat(service.at("/environment/SITE_NAME").asText()).isEqualTo("${SITE_NAME}");
    assertThat(service.at("/ports/1").asText()).isEqualTo("${PORT_22000}:22000/udp");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "services: {a: {image: x}}",
        "x-casaos: {title: x}",
        "x-casaos: {title: {en: x}}\nservices: {a: {build: .}}",
        "x-casaos: {title: {en: x}}\nservices: {\"../a\": {image: x}}",
        "x-casaos: &a {title: x}\nservices: {a: *b}"
      })
  void refusesWhatItCannotImport(String text) {
    assertThatThrownBy(() -> CasaosApp.read(text)).isInstanceOf(AppException.class);
  }

  /** The names are those of the first release: an app installed then must find its data. */
  @Test
  void volumesKeepTheNamesByWhichAppsWereInstalled() {
    JsonNode compose =
        compose(
            CasaosApp.read(
                """
                services:
                  app:
                    image: x/app:1
                    volumes:
                      - {type: bind, source: /DATA/AppData/$AppID/settings, target: /var/lib/app}
                      - {type: bind, source: /DATA/AppData/$AppID/pictures, target: /data}
                  worker:
                    image: x/worker:1
                    volumes:
                      - {type: bind, source: /DATA/AppData/$AppID/pictures, target: /work}
                      - {type: bind, source: /DATA/AppData/$AppID/queue, target: /data}
                x-casaos: {main: app, title: {en: App}}
                """));
    assertThat(compose.at("/services/app/volumes").toString())
        .isEqualTo("[\"app:/var/lib/app\",\"data:/data\"]");
    assertThat(compose.at("/services/worker/volumes").toString())
        .isEqualTo("[\"data:/work\",\"data-2:/data\"]");
  }
}
