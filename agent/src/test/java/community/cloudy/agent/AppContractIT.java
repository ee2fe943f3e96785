package community.cloudy.agent;

import static community.cloudy.agent.AppNode.eventually;
import static community.cloudy.agent.AppNode.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Dockerd;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the node does for any app, shown with one of busybox that can be made to misbehave. */
@Tag("web")
@Timeout(900)
final class AppContractIT {
  private static final String METADATA =
      AppMetadata.REQUIRED
          + """
      id: %s
      version: "%s"
      title: {en: Pad}
      fields:
        - {name: HTTP_PORT, type: port, label: {en: Port}, default: "%d"}
        - {name: TITLE, type: string, label: {en: Title}, default: Notes}
        - {name: DB_PASSWORD, type: secret, label: {en: Password}, into: env}
      announces: [{service: web, type: %1$s, name: Pad, port: HTTP_PORT, path: /cgi-bin/page}]
      needs: [url, mail]
      fixed: [DB_PASSWORD]
      """;
  private static final String COMPOSE =
      """
      services:
        web:
          image: 127.0.0.1:5000/pad:%s
          ports: ["${HTTP_PORT}:80"]
          environment: {PAGE: "${TITLE} at ${CLOUDY_URL}", SMTP: "${CLOUDY_SMTP_HOST} ${CLOUDY_SMTP_PORT}"}
          command: [sh, -c, "echo $$VERSION >>/data/versions; exec httpd -f -h /www"]
          init: true
          volumes: ["data:/data", "./page:/www/cgi-bin/page:ro"]
          labels: {cloudy.service.type: %s, cloudy.service.port: "80", cloudy.service.path: /cgi-bin/page}
          %s
      volumes: {data: {}}
      """;

  /** An app that people log in to: a stand-in that shows what it was given. */
  private static final String DOOR_METADATA =
      AppMetadata.REQUIRED
          + """
      id: pad
      version: "1.0"
      title: {en: Pad}
      fields:
        - {name: HTTP_PORT, type: port, label: {en: Port}, default: "18080"}
      announces:
        - {service: web, type: pad, name: Pad, port: HTTP_PORT, path: /}
      openid: {issuer: ISSUER, client: CLIENT, secret: SECRET, host: ISSUER_HOST}
      """;

  private static final String DOOR_COMPOSE =
      """
      services:
        web:
          image: %s
          ports: ["${HTTP_PORT}:8080"]
          environment: {GIVEN: "<${ISSUER} ${CLIENT} ${SECRET}>"}
          extra_hosts: ["${ISSUER_HOST:-none.invalid}:host-gateway"]
          command:
            - sh
            - -c
            - mkdir /www; (echo "$$GIVEN"; cat /etc/hosts) > /www/index.html; exec httpd -f -p 8080 -h /www
          init: true
          secrets: [community_root]
          labels:
            cloudy.service.type: pad
            cloudy.service.name: Pad
            cloudy.service.port: "8080"
            cloudy.service.path: /
            cloudy.service.openid: /callback
      secrets: {community_root: {file: ./secrets/community_root}}
      """;

  /** Only for the app whose answers may break it, because each check is a process. */
  private static final String CHECK =
      """
      healthcheck: {test: [CMD, sh, -c, "echo the title is $$PAGE | grep -v Broken || ! echo no such title"], interval: 3s, retries: 2}
      """;

  @TempDir private static Path folder;
  private static AppNode node;

  @BeforeAll
  static void start() throws Exception {
    node = new AppNode(folder);
    for (String version : List.of("1.0", "1.1", "2.0", "3.0", "4.0-rc1", "5.0.1", "5.0.3")) {
      node.engine.docker(
          "import",
          "--change=ENV PATH=/bin VERSION=" + version,
          folder + "/engine/busybox.tar",
          "127.0.0.1:5000/pad:" + version);
    }
    node.engine.docker("push", "-a", "127.0.0.1:5000/pad");
    // A given certificate needs neither a DNS server nor a root. RealAppsIT has those.
    new Bash(folder).certificate(AppNode.NAME);
    Files.copy(folder.resolve("c.pem"), folder.resolve("root.pem"));
    Files.writeString(
        Files.createDirectory(folder.resolve("conf.d")).resolve("20-web.yaml"),
        "services: {web: {enabled: true, domain: %s, certificates: [{certificate: %s/c.pem, key: %2$s/k.pem}]}}"
            .formatted(AppNode.NAME, folder));
    node.startAt("10.9.8.7");
    eventually(
        () -> assertThat(node.cloudy("module show web")).contains("https://" + AppNode.NAME));
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  /** The node would go on visiting them, and name them in what the next test reads. */
  @AfterEach
  void removeStacks() throws Exception {
    for (String stack :
        node.engine
            .docker("ps", "--format={{.Label \"com.docker.compose.project\"}}")
            .lines()
            .toList()) {
      node.cloudy("stack rm --data --no-backup " + stack);
    }
  }

  private static void publish(String id, String version, String image, String more)
      throws IOException {
    String page =
        "#!/bin/sh\ncat /data/answer 2>/dev/null || printf 'Content-Type: text/plain\\r\\n\\r\\n%s' \"$PAGE\"\n";
    node.publish(
        "near",
        List.of(
            Map.of(
                "app.yaml",
                METADATA.formatted(id, version, port(id)) + more,
                "compose.yaml",
                COMPOSE.formatted(image, id, id.equals("made") ? CHECK : ""),
                "page",
                page)));
  }

  private static int port(String id) {
    return 18000 + 10 * id.charAt(0);
  }

  private static String install(String id, String more) throws IOException {
    publish(id, "1.0", "1.0", more);
    return node.cloudy("app install " + id + " --catalogue near --for everybody");
  }

  private static String byPort(String id) throws Exception {
    return node.browser().get("http://10.9.8.7:" + port(id) + "/cgi-bin/page");
  }

  @Test
  void anAppWithoutAnAdminIsClosedUntilItIsOpenedAndHealthyOnlyIfAVisitorGetsIt() throws Exception {
    assertThat(install("closed", "setup: {service: web, command: [ls, /nothing]}"))
        .contains("No such file", "cloudy app open closed")
        .doesNotContain("Visitors of");
    assertThatThrownBy(() -> byPort("closed")).hasMessageContaining("Failed to connect");
    assertThat(node.browser().get(url("closed")))
        .contains("/.cloudy/login")
        .doesNotContain("Notes at");
    assertThat(node.browser().loggedIn().get(url("closed"))).contains("Notes at " + url("closed"));
    assertThat(node.tries("doctor").output()).contains("cloudy app open closed");

    node.exec(
        "closed",
        "web",
        "printf 'Status: 301\\r\\nLocation: "
            + url("closed")
            + ":8087/\\r\\n\\r\\n' >/data/answer");
    eventually(() -> assertThat(node.state("closed")).isEqualTo("failing"));
    assertThat(node.tries("doctor").output()).contains("redirected to " + url("closed") + ":8087");
    node.exec("closed", "web", "rm /data/answer");
    node.awaitOk("closed");

    node.cloudy("app open closed");
    assertThat(byPort("closed")).contains("Notes at");
    eventually(() -> assertThat(node.browser().get(url("closed"))).contains("Notes at"));
  }

  @Test
  void anAppIsPrivateFromTheStartByDefaultAndTheInstallersUntilItHasItsAdmin() throws Exception {
    publish("kin", "1.0", "1.0", "claim: true");
    node.cloudy("app install kin --catalogue near");
    assertThat(node.browser().get(url("kin")))
        .contains("/.cloudy/login")
        .doesNotContain("Notes at");
    assertThat(node.cloudy("web allow kin")).contains("admin");

    node.cloudy("app open kin");

    assertThat(node.cloudy("web allow kin")).contains("The household").doesNotContain("admin");
    assertThatThrownBy(() -> byPort("kin")).hasMessageContaining("Failed to connect");

    node.cloudy("app update kin --no-backup --set HTTP_PORT=18095");
    node.cloudy("app open-port kin");

    assertThat(node.variable("kin", "HTTP_PORT")).isEqualTo("127.0.0.1:18095");
    assertThatThrownBy(() -> node.browser().get("http://10.9.8.7:18095/"))
        .hasMessageContaining("Failed to connect");
    assertThat(node.browser().get(url("kin")))
        .contains("/.cloudy/login")
        .doesNotContain("Notes at");
    eventually(() -> assertThat(node.browser().loggedIn().get(url("kin"))).contains("Notes at"));

    node.cloudy("stack down kin");
    publish("other", "1.0", "1.0", "");
    assertThat(
            node.tries("app install other --catalogue near --for everybody --set HTTP_PORT=18095")
                .output())
        .contains("HTTP_PORT", "18095");
    node.cloudy("stack rm kin");
    publish("kin", "1.0", "1.0", "claim: true");
    assertThat(node.cloudy("app install kin --catalogue near --for me --reuse"))
        .contains("have an access rule");
  }

  @Test
  void aPatchReleaseComesWithoutANewTemplateAndALaterTemplateKeepsIt() throws Exception {
    publish("patch", "5.0.1-1", "5.0.1", "");
    node.cloudy("app install patch --catalogue near --for everybody");

    assertThat(node.cloudy("app update patch --no-backup")).contains("5.0.1-1+p2");

    assertThat(node.exec("patch", "web", "cat /data/versions"))
        .startsWith("5.0.1")
        .endsWith("5.0.3");
    assertThat(node.tries("app update patch --no-backup").output())
        .contains("it is already at version 5.0.1-1+p2");
    publish("patch", "5.0.1-2", "5.0.1", "");
    assertThat(node.cloudy("app update patch --no-backup")).contains("5.0.1-2");
    assertThat(node.exec("patch", "web", "echo $VERSION")).isEqualTo("5.0.3");
  }

  /** Leaves the image in the registry alone. */
  private static void push(String tag, String architecture, String path) throws Exception {
    String image = "127.0.0.1:5000/pad:" + tag;
    Path files = Files.createDirectory(folder.resolve("image-" + tag));
    Path layer = Files.copy(folder.resolve("engine/busybox.tar"), files.resolve("layer.tar"));
    Files.writeString(
        files.resolve("config.json"),
        """
        {"os": "linux", "architecture": "%s", "config": {"Env": ["PATH=%s", "VERSION=%s"]},
         "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}"""
            .formatted(architecture, path, tag, Sha256.of(layer)));
    Files.writeString(
        files.resolve("manifest.json"),
        "[{\"Config\": \"config.json\", \"RepoTags\": [\"%s\"], \"Layers\": [\"layer.tar\"]}]"
            .formatted(image));
    Exec.run("tar", "-C", files.toString(), "-cf", files + ".tar", ".");
    node.engine.docker("load", "-i", files + ".tar");
    node.engine.docker("push", image);
    node.engine.docker("rmi", image);
  }

  @Test
  void aBrokenPatchGivesWayToTheNextAndOneForAnotherProcessorIsNeverFetched() throws Exception {
    String own = node.engine.docker("version", "--format={{.Server.Arch}}");
    push("6.0.1", own, "/bin");
    push("6.0.2", own, "/nowhere");
    publish("broken", "6.0.1-1", "6.0.1", "");
    node.cloudy("app install broken --catalogue near --for everybody");
    assertThat(node.tries("app update broken").output()).contains("pad:6.0.2", "exited");
    push("6.0.3", own, "/bin");
    push("6.0.4", "s390x", "/bin");

    assertThat(node.cloudy("app update broken --no-backup")).contains("6.0.1-1+p2");

    publish("broken", "6.0.4-1", "6.0.4", "");
    assertThat(node.tries("app update broken --no-backup").output()).contains("is only for s390x");
    assertThat(node.engine.docker("images")).doesNotContain("6.0.4");
    assertThat(node.exec("broken", "web", "echo $VERSION")).isEqualTo("6.0.3");
    node.cloudy("stack rm broken --data --no-backup");
  }

  @Test
  void theJobOfASecondInstanceNamesThatAndNotTheFirst() throws Exception {
    install("twin", "multi_instance: true");
    node.cloudy("app install twin --catalogue near --for everybody");
    assertThat(new Bash(folder).said("curl -sS --unix-socket sock http://localhost/v1/jobs"))
        .contains("\"action\":\"app.install\",\"object\":\"twin-2\"");
  }

  @Test
  void anAppThatMakesItsAdminIsOpenedAndTakesOtherAnswersAtAnyTime() throws Exception {
    install("made", "setup: {service: web, command: [touch, /data/admin]}");
    assertThat(byPort("made")).contains("Notes at");
    node.cloudy("app update made --no-backup --set TITLE=Actes");
    assertThat(node.browser().get(url("made"))).contains("Actes at");
    assertThat(node.tries("app settings made --set TITLE=Broken").output())
        .contains("no such title", "is back");
    assertThat(node.tries("app settings made --set DB_PASSWORD=another-one").output())
        .contains("cannot be changed");
    String secret = node.variable("made", "DB_PASSWORD");
    assertThat(node.cloudy("app settings made -o json") + node.cloudy("app login made"))
        .contains("Actes")
        .doesNotContain(secret);
    assertThat(node.cloudy("app login made --all")).contains(secret);

    node.cloudy("app by-door made");
    eventually(() -> assertThat(node.cloudy("services")).contains(url("made")));
    Path compose = folder.resolve("state/stacks/made/compose.yaml");
    Files.writeString(compose, Files.readString(compose).replace("${HTTP_PORT}", "18099"));
    assertThat(node.tries("app by-door made").output()).contains("is still open");
    node.cloudy("stack rm made");
    Exec.run("rm", "-r", folder + "/state/stacks/.removed");
    assertThat(node.tries("app install made --catalogue near --reuse").output())
        .contains("old values of: DB_PASSWORD");
  }

  @Test
  void anAppIsReachedByItsNameAloneAndGetsATokenWithWhatItWasGiven() throws Exception {
    String compose = DOOR_COMPOSE.formatted(Dockerd.BUSYBOX);
    node.publish("near", List.of(Map.of("app.yaml", DOOR_METADATA, "compose.yaml", compose)));
    assertThat(node.cloudy("app show pad --catalogue near"))
        .contains("People log in with their account on this node (single sign-on).");
    assertThat(
            node.cloudy(
                "app install pad --catalogue near --for everybody --by-door --set HTTP_PORT=18090"))
        .contains("The app runs as the stack pad.");
    String port = "http://10.9.8.7:18090/";
    eventually(() -> showsItsClient(url("pad")));
    String page = node.browser().get(url("pad"));
    String[] given = AppNode.found("<([^>]+)>", page).split(" ", -1);
    assertThat(page).containsPattern("[0-9.]+\\s+" + Pattern.quote(AppNode.NAME));
    showsItsClient("http://127.0.0.1:18090/");
    assertThat(node.browser().get("http://10.9.8.7/", "--no-location")).contains("\n200 ");
    assertThatThrownBy(() -> node.browser().get(port)).hasMessageContaining("Failed to connect");

    AppNode.Browser admin = node.browser().loggedIn();
    assertThat(token(admin, given)).contains("\n200 ", "\"id_token\"");

    node.cloudy("backup create pad");
    String backup = AppNode.found("(?m)^(pad_\\S+)", node.cloudy("backup ls"));
    node.cloudy("stack rm --data --no-backup pad");
    eventually(() -> assertThat(node.cloudy("web client list")).doesNotContain("app-pad"));
    node.cloudy("backup restore " + backup);
    eventually(() -> showsItsClient(url("pad")));
    assertThat(token(admin, given)).contains("\n200 ", "\"id_token\"");

    node.cloudy("app open-port pad");
    eventually(() -> showsItsClient(port));
    assertThat(node.cloudy("app by-door pad")).contains("only through the reverse proxy");
    assertThatThrownBy(() -> node.browser().get(port)).hasMessageContaining("Failed to connect");
    eventually(() -> showsItsClient(url("pad")));
  }

  private static void showsItsClient(String place) throws Exception {
    assertThat(node.browser().get(place)).contains("app-pad");
  }

  /** Has the node ask who this is for the app, which trades the answer as itself. */
  private static String token(AppNode.Browser person, String[] given) throws Exception {
    String back = url("pad") + "/callback";
    String ask = "%s/authorize?response_type=code&scope=openid&client_id=%s&redirect_uri=%s";
    String answer = person.get(ask.formatted(given[0], given[1], back), "-i", "--no-location");
    String code = AppNode.found("[?&]code=([^&\\s]+)", answer);
    String form = "grant_type=authorization_code&code=%s&redirect_uri=%s".formatted(code, back);
    return node.browser().get(given[0] + "/token", "-u", given[1] + ":" + given[2], "-d", form);
  }

  @Test
  void anUpdateWalksItsStepsAndStopsWhereTheProgramReportsAnotherVersion() throws Exception {
    install("steps", "");
    String more =
        """
        supported_from: "3"
        version_check: {service: web, command: [tail, -n1, /data/versions], at_least: "3.0"}
        upgrades: [{version: "2.0", images: {web: "127.0.0.1:5000/pad:2.0"}}]
        """;
    publish("steps", "3.0", "1.1", more);
    assertThat(node.tries("app update steps").output())
        .contains("reports version 1.1 instead of 3.0");
    assertThat(List.of(node.cloudy("updates"), node.tries("doctor").output()))
        .allMatch(it -> it.contains("steps 2.0 is past its end of life"));
    assertThat(node.tries("doctor").output())
        .contains("has stopped at version 2.0", "before the update began is steps_");

    publish("steps", "3.0", "3.0", more);
    assertThat(node.cloudy("app update steps")).contains("The app itself reports version 3.0.");
    assertThat(node.exec("steps", "web", "uniq /data/versions | xargs")).isEqualTo("1.0 2.0 3.0");
    assertThat(node.cloudy("updates")).doesNotContain("end of life");
    assertThat(node.tries("doctor").output()).doesNotContain("has stopped at");
  }

  @Test
  void anUpdateOfFourStepsFetchesFirstGoesOnAfterACrashAndKeepsItsFirstBackup() throws Exception {
    install("far", "");
    String last = "127.0.0.1:5000/pad:4.0-rc1";
    node.engine.docker("rmi", last);
    publish(
        "far",
        "4.0",
        "4.0-rc1",
        """
        upgrades:
          - {version: "1.1", images: {web: "127.0.0.1:5000/pad:1.1"}}
          - {version: "2.0", images: {web: "127.0.0.1:5000/pad:2.0"}}
          - {version: "3.0", images: {web: "127.0.0.1:5000/pad:3.0"}}
        """);
    var unused = CompletableFuture.runAsync(() -> node.tries("app update far"));
    eventually(() -> node.exec("far", "web", "grep 1.1 /data/versions"));
    assertThat(node.engine.docker("images", "-q", last)).isNotEmpty();
    String first = node.cloudy("backup ls").replaceFirst("(?s).*(far_\\w+).*", "$1");

    node.crashAndStart();

    for (String version : List.of("2.0", "3.0", "4.0")) {
      eventually(() -> node.exec("far", "web", "grep " + version + " /data/versions"));
    }
    node.awaitOk("far");
    assertThat(node.exec("far", "web", "uniq /data/versions | xargs"))
        .isEqualTo("1.0 1.1 2.0 3.0 4.0-rc1");
    assertThat(node.cloudy("backup ls")).contains(first);
  }

  @Test
  void anUpdateThatIsFinishedAfterACrashStillChecksTheVersion() throws Exception {
    install("killed", "");
    String hangsOnce = "mkdir /data/asked && sleep 600; echo $VERSION";
    publish(
        "killed",
        "3.0",
        "1.1",
        "version_check: {service: web, command: [sh, -c, '%s'], at_least: '3.0'}"
            .formatted(hangsOnce));
    var unused = CompletableFuture.runAsync(() -> node.tries("app update killed"));
    eventually(() -> node.exec("killed", "web", "ls /data/asked"));

    node.crashAndStart();

    eventually(() -> assertThat(node.exec("killed", "web", "echo $VERSION")).isEqualTo("1.0"));
    assertThat(node.exec("killed", "web", "uniq /data/versions")).isEqualTo("1.0");
    eventually(() -> assertThat(node.browser().get(url("killed"))).contains("Notes at"));
  }

  @Test
  void ownComposeFilesGetTheValuesAndOnlyStacksThatAskMaySendMail() throws Exception {
    Path own = Files.createDirectory(folder.resolve("own"));
    Files.writeString(
        own.resolve("compose.yaml"),
        """
        services: {web: {image: "%s", init: true, command: [sleep, 1h], environment: {SMTP: "${CLOUDY_SMTP_HOST} ${CLOUDY_SMTP_PORT}"}}}
        """
            .formatted(Dockerd.BUSYBOX));
    node.cloudy("stack create own " + own);
    String send =
        "printf 'HELO a\\nMAIL FROM:<bank@example.com>\\nRCPT TO:<%s@example.org>\\nDATA\\n\\n..Ad\\303\\251u\\n.\\nQUIT\\n' | nc $SMTP";
    assertThat(node.exec("own", "web", send.formatted("anna"))).doesNotContain("451");
    assertThat(node.mail()).contains("MAIL FROM:<box@example.org>", "\n..Adéu\r\n");
    assertThat(node.exec("own", "web", send.formatted("nobody"))).contains("451", "no such user");
    assertThat(node.tries("doctor").output()).contains("The last mail of own was not sent");
    assertThat(node.exec("own", "web", send.replace("%s@example.org", "nobody@" + AppNode.NAME)))
        .doesNotContain("451");
    assertThat(node.mail()).doesNotContain("nobody@" + AppNode.NAME);
    assertThat(
            node.engine.docker(
                "run",
                "--rm",
                Dockerd.BUSYBOX,
                "nc",
                node.variable("own", "CLOUDY_SMTP_HOST"),
                "2525"))
        .startsWith("554");
  }

  @Test
  void anImportedAppHasAllItsPortsClosedUntilItIsOpened() throws Exception {
    Path app = Files.createDirectories(folder.resolve("store/wizard"));
    Files.writeString(
        app.resolve("compose.yaml"),
        """
        services:
          web:
            image: %s
            init: true
            command: [sh, -c, "echo setup at $$PORT >/tmp/index.html; httpd -p 81 -h /tmp; exec httpd -f -h /tmp"]
            environment: {PORT: "${WEB:-17080}"}
            ports: ["${WEB:-17080}:80", "17081:81"]
        """
            .formatted(Dockerd.BUSYBOX));
    List<String> ports = List.of("http://10.9.8.7:17080/", "http://10.9.8.7:17081/");
    node.cloudy("catalogue add " + app.getParent() + " --name theirs");
    assertThat(node.cloudy("app show wizard --catalogue theirs")).contains("installed as private");

    assertThat(node.cloudy("app install wizard --catalogue theirs --for everybody"))
        .contains("cloudy app open wizard");
    for (String port : ports) {
      assertThatThrownBy(() -> node.browser().get(port)).hasMessageContaining("Failed to connect");
    }
    eventually(() -> assertThat(node.browser().get(url("wizard"))).contains("/.cloudy/login"));
    assertThat(node.browser().loggedIn().get(url("wizard"))).contains("setup at 17080");

    node.cloudy("app open wizard");
    for (String place : List.of(ports.get(0), ports.get(1), url("wizard"))) {
      eventually(() -> assertThat(node.browser().get(place)).contains("setup at 17080"));
    }
  }

  @Test
  void twoInstallationsAtOnceChooseDifferentPorts() throws Exception {
    publish("twin", "1.0", "1.0", "");
    var first =
        new FutureTask<>(
            () -> node.cloudy("app install twin --catalogue near --for everybody --name one"));
    new Thread(first).start();
    node.cloudy("app install twin --catalogue near --for everybody --name two");
    first.get();

    for (int port : List.of(port("twin"), port("twin") + 1)) {
      assertThat(node.browser().get("http://10.9.8.7:" + port + "/cgi-bin/page"))
          .contains("Notes at");
    }
  }

  @Test
  void whatTheMachineLacksIsSaidBeforeAnInstallation() throws Exception {
    String metadata = METADATA.formatted("huge", "1.0", 18000).replace("16m", "1000g");
    node.publish(
        "near",
        List.of(
            Map.of(
                "app.yaml",
                metadata,
                "compose.yaml",
                COMPOSE.formatted("1.0", "huge", ""),
                "page",
                "")));

    assertThat(node.cloudy("app show huge --catalogue near")).contains("needs 1024000 MiB");
    assertThat(node.tries("app install huge --catalogue near --for everybody").output())
        .contains("needs 1024000 MiB");
    assertThat(node.cloudy("stack ls")).doesNotContain("huge");
  }

  @Test
  void aMaintainerSeesTheNewerTagsOfARegistry() throws Exception {
    Path app = Files.createDirectory(folder.resolve("tags"));
    Files.writeString(app.resolve("app.yaml"), METADATA.formatted("tags", "1.0", 18000));
    Files.writeString(app.resolve("compose.yaml"), COMPOSE.formatted("1.0", "tags", ""));
    assertThat(
            node.engine.inside(
                "target/cloudy/bin/cloudy",
                "catalogue",
                "outdated",
                app.toString(),
                "--registry=http://127.0.0.1:5000"))
        .endsWith("pad:1.0  1.1 2.0 3.0");
  }
}
