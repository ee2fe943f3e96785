package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.Dockerd;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A private stack behind a real Caddy, through what happens to stacks. */
@Timeout(900)
@Tag("web")
final class PrivateStackIT {
  private static final Duration SOON = Duration.ofMinutes(2);
  private static final String OUTSIDE = "10.9.8.7";
  private static final String COMPOSE =
      """
      services:
        %s:
          image: %s
          ports: ["%s"]
          command: [sh, -c, "echo holiday >/data/index.html; exec httpd -f -p 80 -h /data"]
          init: true
          volumes: [data:/data]
          labels: {%s}
      volumes: {data: {}}
      """;

  @TempDir private static Path engineFolder;
  private static Dockerd engine;
  @TempDir private Path folder;
  private final Map<String, String> devices = new TreeMap<>(Map.of("stranger", ""));
  private RunningAgent node;
  private final Namespaces namespaces = new Namespaces();
  private Process rootService;

  @BeforeAll
  static void startEngine() throws Exception {
    engine = Dockerd.start(engineFolder);
  }

  @AfterAll
  static void stopEngine() throws IOException {
    if (engine != null) {
      engine.close();
    }
  }

  @AfterEach
  void endServices() throws Exception {
    if (node != null) {
      node.close();
    }
    if (rootService != null) {
      rootService.destroyForcibly().waitFor();
    }
    namespaces.close();
    RunningAgent.endServices(folder);
    for (String container : engine.docker("ps", "-aq").lines().toList()) {
      engine.docker("rm", "-f", container);
    }
    for (String volume : engine.docker("volume", "ls", "-q").lines().toList()) {
      engine.docker("volume", "rm", volume);
    }
    engine.docker("network", "prune", "-f");
  }

  @Test
  void theDoorKeepsItsRuleThroughBackupsAndUpdates() throws Exception {
    startWithDoor();
    addPeople();
    itsRuleFollowsItAndItsCopies();
    run("web allow photos --everybody");
    run("stack rm --data --no-backup photos");
    visitorsWaitUntilAnUpdateIsAcceptedOrRolledBack();
  }

  @Test
  void everyPortOfAPrivateStackIsClosedOrAnExceptionOrReported() throws Exception {
    startWithDoor();
    addPeople();
    Path file = site("web", "18080:80\", \"18443:443");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("exec httpd", "httpd -p 443 -h /data; exec httpd")
            .replace("labels: {", "labels: {cloudy.service.port: '80', "));
    run("stack create photos -f " + file);
    opensFor("photos", "joan", "maria", "stranger");
    assertThat(openPorts()).containsExactly(18080, 18443);
    await().atMost(SOON).until(() -> isForGuests().equals(List.of(true)));

    // No command waits here: the node must follow a rule in its settings by itself.
    run("module config web allow={\"container-photos-web\":{\"logins\":[\"maria\"]}}");
    await().atMost(SOON).until(() -> run("stack ports photos").matches("(?s)(.*closed){2}.*"));
    opensFor("photos", "maria");
    assertThat(openPorts()).isEmpty();
    await().atMost(SOON).until(() -> !isForGuests().contains(true));

    assertThat(run("stack ports photos --open 18443")).containsPattern("18443 .* exception");
    run("stack down photos");
    run("stack up photos");
    assertThat(openPorts()).containsExactly(18443);
    assertThat(api("/doctor")).doesNotContain("private-port-open");

    anEarlierReleasesPortsStayOpenAndAreReported();
    run("stack ports photos --close all");
    assertThat(openPorts()).isEmpty();
    await().atMost(SOON).until(() -> !api("/doctor").contains("private-port-open"));
    run("web allow photos --everybody");
    assertThat(openPorts()).containsExactly(18080, 18443);
  }

  @Test
  void aPastedFileIsPrivateWithoutLabelsAndItsSuccessorInheritsNothingUnasked() throws Exception {
    startWithDoor();
    addPeople();
    await().atMost(SOON).until(() -> api("/modules/web/certificate").contains("https://"));
    Path pasted = file("web", "18080:80", "");
    run("stack create photos --for household -f " + pasted);
    assertThat(openPorts()).isEmpty();
    opensFor("photos", "joan", "maria");

    String friend =
        api("/modules/web/sites/container-photos-web/friends --json '{\"name\":\"Pau\"}'");
    assertThat(friend).contains("\"login\":\"pau\"", "\"code\"");
    addDevice("pau");
    opensFor("photos", "joan", "maria", "pau");

    run("web allow photos --everybody");
    assertThat(openPorts()).containsExactly(18080);
    run("web allow photos maria");
    assertThat(openPorts()).isEmpty();
    opensFor("photos", "maria");

    run("stack rm photos");
    assertThat(node.run("stack", "create", "photos", "-f", pasted.toString()).output())
        .contains("was removed", "--reuse");
    assertThat(engine.docker("ps", "-aq")).isBlank();
    run("stack create photos --reuse -f " + pasted);
    assertThat(openPorts()).isEmpty();
    opensFor("photos", "maria");

    run("stack rm --data --no-backup photos");
    run("stack create photos -f " + pasted);
    assertThat(openPorts()).containsExactly(18080);
  }

  @Test
  void whatCannotBeClosedIsNotCalledPrivate() throws Exception {
    startWithDoor();
    Path game = file("game", "30000:30000/udp", "");
    assertThat(node.run("stack", "create", "game", "--for", "me", "-f", game.toString()).output())
        .contains("cannot be private", "no web port");
    assertThat(engine.docker("ps", "-aq")).isBlank();

    engine.docker(
        "run",
        "-d",
        "--name",
        "foreign",
        "-p",
        "18080:80",
        "-l",
        "cloudy.service.type=album",
        "-l",
        "cloudy.service.name=foreign",
        "-l",
        "cloudy.service.path=/",
        Dockerd.BUSYBOX,
        "httpd",
        "-f");
    await().atMost(SOON).until(() -> node.run("web", "allow", "foreign").exit() == 0);
    assertThat(node.run("web", "allow", "foreign", "--people").output())
        .contains("cannot be private", "--keep-open");
    assertThat(run("web allow foreign --people --keep-open")).contains("The household");
  }

  private void anEarlierReleasesPortsStayOpenAndAreReported() throws Exception {
    run("stack ports photos --open all");
    await().atMost(SOON).until(() -> isForGuests().equals(List.of(false)));
    String container = engine.docker("ps", "-q");
    node.close();
    Path rules = folder.resolve("state/stacks/.state/.access/photos.json");
    ObjectNode stored = (ObjectNode) new ObjectMapper().readTree(rules.toFile());
    Files.writeString(rules, stored.without("openings").toString());
    startAgent();
    await()
        .atMost(SOON)
        .until(() -> api("/doctor").contains("asks for no login there: 18080, 18443"));
    assertThat(openPorts()).containsExactly(18080, 18443);
    assertThat(engine.docker("ps", "-q")).isEqualTo(container);
  }

  private List<Integer> openPorts() throws Exception {
    List<Integer> open = new ArrayList<>();
    for (int port : List.of(18080, 18443)) {
      if (curl("http://" + OUTSIDE + ":" + port + "/").contains("holiday")) {
        open.add(port);
      }
    }
    return open;
  }

  /** Tells of each announcement of the album whether public pages may list it. */
  private List<Boolean> isForGuests() throws Exception {
    return new ObjectMapper()
        .readTree(api("/services?type=album"))
        .path("services")
        .valueStream()
        .map(it -> !it.path("attributes").path("guests").asText().equals("no"))
        .toList();
  }

  private void itsRuleFollowsItAndItsCopies() throws Exception {
    String backup = makePrivateAfterABackup();
    aLaptopThatRoutesThroughTheBoxIsKeptOut();
    cloneAndAnnounceAgain(backup);
    removeAndRestore(backup);
    showAddresses();
  }

  private void startWithDoor() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "needs caddy");
    new Bash(folder)
        .said(
            "chmod 755 .; echo bread and honey >password; openssl req -x509 -newkey ec -pkeyopt"
                + " ec_paramgen_curve:prime256v1 -nodes -days 90 -subj /CN=given -keyout k.pem -out c.pem"
                + " -addext 'subjectAltName=DNS:*.home.example,DNS:home.example'");

    startAgent();
  }

  private void aRestartKeepsTheSite() throws Exception {
    node.close();
    FutureTask<Boolean> restart =
        new FutureTask<>(
            () -> {
              startAgent();
              await()
                  .atMost(SOON)
                  .until(() -> node.run("web", "sites").output().contains("photos.home.example"));
              return true;
            });
    new Thread(restart).start();
    List<String> pages = new ArrayList<>();
    await()
        .atMost(SOON.multipliedBy(2))
        .until(() -> pages.add(visit("stranger", "")) && restart.isDone());
    assertThat(restart.get()).isTrue();
    assertThat(pages).allSatisfy(page -> assertThat(page).containsAnyOf("holiday", "curl: ("));
  }

  private void startAgent() throws Exception {
    String web =
        "services: {web: {enabled: true, domain: home.example, certificates: [{certificate: %s/c.pem, key: %1$s/k.pem}]}}";
    node =
        RunningAgent.beside(
            engine, OUTSIDE, "backups: {form: archive}", folder, web.formatted(folder));
  }

  private void visitorsWaitUntilAnUpdateIsAcceptedOrRolledBack() throws Exception {
    run("stack create photos -f " + site("web", "127.0.0.1:18080:80"));
    opensFor("photos", "joan", "maria", "stranger");
    aRestartKeepsTheSite();
    String job = beginUpdate();
    assertThat(visit("stranger", "-d note=1 -H 'Accept-Language: ca'"))
        .contains(" 503", "manteniment")
        .containsIgnoringCase("Retry-After: 15");
    assertThat(api("/jobs/" + job + " -X DELETE")).contains(job);
    awaitPage("stranger", "holiday");

    run("web allow photos maria");
    opensFor("photos", "maria");
    String unused = beginUpdate();
    node.kill();
    assertThat(visit("maria", "")).doesNotContain("draft");
    startAgent();
    await()
        .atMost(SOON)
        .until(
            () -> {
              String page = visit("maria", "");
              assertThat(page).doesNotContain("draft", "Location:");
              return page.contains("maintenance");
            });
    assertThat(visit("stranger", "")).contains(" 401").doesNotContain("maintenance");
    assertThat(visit("joan", "")).contains(" 403").doesNotContain("maintenance");
    Files.createFile(
        Path.of(
            engine.docker("volume", "inspect", "-f", "{{.Mountpoint}}", "photos_data").strip(),
            "well"));
    awaitPage("maria", "draft");
  }

  @Test
  void missingDataAreNoticed() throws Exception {
    Files.writeString(
        Files.createDirectory(folder.resolve("conf.d")).resolve("20-engine.yaml"),
        "containers: {engine: '%s', backups: {form: archive}}\n".formatted(engine.host()));
    node = RunningAgent.embedded(folder);
    aVanishedVolumeHoldsTheStack();
    aDatabaseInTheContainerIsNotDeletedUnasked();
    aFullDataDiskIsNamed();
  }

  private void aVanishedVolumeHoldsTheStack() throws Exception {
    run("stack create photos -f " + site("web", "127.0.0.1:18080:80"));
    run("stack down photos");
    engine.docker("volume", "rm", "photos_data");
    assertThat(node.run("stack", "up", "photos").output()).contains("photos_data", "start-empty");
    assertThat(api("/doctor")).contains("volume-missing");
    run("stack start-empty photos");
    assertThat(api("/doctor")).doesNotContain("volume-missing");
  }

  private void aDatabaseInTheContainerIsNotDeletedUnasked() throws Exception {
    engine.docker(
        "exec",
        engine.container("photos", "web"),
        "sh",
        "-c",
        "ln -sf /tmp/page /data/index.html; mkdir /db; echo 15 >/db/PG_VERSION");
    run("backup create photos");
    assertThat(api("/doctor")).contains("data-in-container");
    assertThat(node.run("backup", "status").output()).contains("web:/db");
    assertThat(node.run("stack", "down", "photos").output()).contains("web:/db", "disposable");
    run("stack disposable photos");
    assertThat(api("/doctor")).doesNotContain("data-in-container");
  }

  private void aFullDataDiskIsNamed() throws Exception {
    Bash bash = new Bash(folder);
    bash.said("mkdir two; mount -t tmpfs -o size=8m two two");
    try {
      run("stack move photos --to " + folder + "/two");
      assertThat(api("/doctor")).doesNotContain("data-disk-");
      bash.said("head -c 9M /dev/zero >two/filler || :");
      assertThat(api("/doctor")).contains("data-disk-full", folder + "/two");
      bash.said("mount -o remount,ro two");
      assertThat(api("/doctor")).contains("data-disk-read-only");
    } finally {
      bash.said("umount --lazy two");
    }
  }

  /** Returns the job of an update whose version serves, and is not healthy until it is told to. */
  private String beginUpdate() throws Exception {
    Path file = site("web", "127.0.0.1:18080:80");
    String compose =
        Files.readString(file)
            .replace("holiday", "draft")
            .replace(
                "init: true",
                "init: true\n    healthcheck: {test: 'test -e /data/well', interval: 3s, start_period: 10m}");
    Files.writeString(file, compose);
    RunningAgent asked = node;
    var unused =
        CompletableFuture.runAsync(
            () -> asked.run("stack", "update", "photos", "-f", file.toString()));
    await()
        .atMost(SOON)
        .until(
            () -> {
              boolean serves = curl("http://127.0.0.1:18080/").contains("draft");
              assertThat(visit("maria", ""))
                  .containsAnyOf(serves ? "maintenance" : "holiday", "maintenance", "curl: (");
              return serves;
            });
    return new ObjectMapper()
        .readTree(api("/jobs"))
        .path("jobs")
        .valueStream()
        .filter(it -> it.path("state").asText().equals("running"))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asText();
  }

  private String api(String request) throws Exception {
    return new Bash(folder).said("curl -sS --unix-socket sock http://localhost/v1" + request);
  }

  /** Caddy 2.6 may drop a connection while it reloads. */
  private void awaitPage(String person, String text) {
    await(text)
        .atMost(SOON)
        .until(
            () -> {
              String page = visit(person, "");
              assertThat(page).containsAnyOf(text, "maintenance", "curl: (");
              return page.contains(text);
            });
  }

  private String visit(String person, String options) throws Exception {
    return curl(
        "-i -u x:%s %s https://photos.home.example/".formatted(devices.get(person), options));
  }

  private void addPeople() throws Exception {
    for (String name : List.of("joan", "maria")) {
      run("user add " + name + " --password-file " + folder + "/password");
      addDevice(name);
    }
  }

  private void addDevice(String login) throws Exception {
    devices.put(
        login,
        run("device add " + login + " phone")
            .lines()
            .filter(it -> it.matches("\\S{20,}"))
            .findFirst()
            .orElseThrow());
  }

  private String makePrivateAfterABackup() throws Exception {
    assertThat(run("stack create photos -f " + site("web", "6000:80")))
        .contains("Browsers refuse to open port 6000");
    opensFor("photos", "joan", "maria", "stranger");
    String backup = run("backup create photos").replaceAll("(?s).*(photos_[0-9TZ]{16}).*", "$1");
    assertThat(node.run("web", "allow", "our Album", "Maria", "joan").output())
        .contains("maria; joan", "Closed to the network: port 6000");
    assertThat(curl("http://" + OUTSIDE + ":6000/")).contains("Failed to connect");
    run("stack update photos -f " + site("gallery", "127.0.0.1:18080:80"));
    opensFor("photos", "joan", "maria");
    assertThat(run("stack update --no-backup photos -f " + site("gallery", "18080:80")))
        .contains("stay closed");
    assertThat(curl("http://" + OUTSIDE + ":18080/")).contains("Failed to connect");
    return backup;
  }

  private void aLaptopThatRoutesThroughTheBoxIsKeptOut() throws Exception {
    Namespace laptop = namespaces.add();
    engine.namespace().link("lan", laptop, "eth0");
    engine.namespace().up("lan", "10.9.7.1/24");
    laptop.up("eth0", "10.9.7.2/24");
    laptop.run("ip route add default via 10.9.7.1");
    String address =
        engine
            .docker(
                "inspect",
                "-f",
                "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
                engine.container("photos", "gallery"))
            .strip();
    await().atMost(SOON).until(() -> api("/doctor").contains("containers-exposed"));

    rootService =
        new ProcessBuilder(
                engine
                    .namespace()
                    .enter(
                        "python3",
                        "-B",
                        "src/test/resources/hosting/root_service.py",
                        folder.toString(),
                        engine.socket().toString(),
                        "--no-box-care"))
            .redirectError(folder.resolve("root.log").toFile())
            .start();
    await().atMost(SOON).until(() -> !api("/doctor").contains("containers-exposed"));

    String get = "nsenter --net=%s curl -sS --noproxy '*' --connect-timeout 1 http://%s/ || :";
    assertThat(new Bash(folder).said(get.formatted(laptop.file(), address))).contains("curl: (28)");
    opensFor("photos", "joan", "maria");
  }

  private void cloneAndAnnounceAgain(String backup) throws Exception {
    run("backup restore " + backup + " --as trial");
    opensFor("trial", "joan", "maria");
    assertThat(curl("http://" + OUTSIDE + ":6000/")).contains("Failed to connect");
    run("announce --type website --name alias --port 18080 --check none");
    await().atMost(SOON).until(() -> node.run("web", "allow", "alias").exit() == 0);
    assertThat(run("web allow alias")).contains("maria; joan");

    run("web allow photos maria");
    opensFor("trial", "maria");
    run("web allow trial --everybody");
    opensFor("trial", "joan", "maria", "stranger");
    opensFor("photos", "maria");
    run("stack rm --data --no-backup trial");
  }

  private void removeAndRestore(String backup) throws Exception {
    run("stack rm --data --no-backup photos");
    run("backup restore " + backup);
    opensFor("photos", "maria");

    assertThat(node.run("doctor").output()).doesNotContain("access");
    run("module config web allow={\"container-gone-web\":{}}");
    assertThat(node.run("doctor").output()).contains("container-gone-web has no site");
    run("web allow container-gone-web --everybody");
    assertThat(node.run("doctor").output()).doesNotContain("access");
  }

  private void showAddresses() throws Exception {
    run("stack create game -f " + file("game", "30000:30000/udp", ""));
    String api = "--unix-socket " + folder + "/sock -i -H 'Accept: text/html,*/*' http://localhost";
    assertThat(curl(api + "/v1/installed")).contains("udp://" + OUTSIDE + ":30000");
    assertThat(curl(api + "/nodes")).contains("Location: /#/nodes");
    assertThat(curl(api + "/v1/nothing")).contains("no such path");
  }

  private Path site(String service, String port) throws IOException {
    return file(
        service,
        port,
        "cloudy.service.type: album, cloudy.service.name: Our album, cloudy.service.path: /");
  }

  private Path file(String service, String port, String labels) throws IOException {
    return Files.writeString(
        folder.resolve("compose.yaml"), COMPOSE.formatted(service, Dockerd.BUSYBOX, port, labels));
  }

  private String run(String line) throws Exception {
    RunningAgent.Result result = node.run(line.split(" "));
    assertThat(result.exit()).as("%s: %s", line, result.output()).isZero();
    return result.output();
  }

  private String curl(String arguments) throws Exception {
    return new Bash(folder)
        .said(
            "nsenter --net=%s curl -sS --cacert c.pem --resolve '*:443:127.0.0.1' %s || :"
                .formatted(engine.namespace().file(), arguments));
  }

  /** Waits until those people read the site, and fails at once if anybody else does. */
  private void opensFor(String site, String... people) {
    await(site)
        .atMost(SOON)
        .until(
            () -> {
              List<String> readers = new ArrayList<>();
              for (var device : devices.entrySet()) {
                if (curl("-u x:%s https://%s.home.example/".formatted(device.getValue(), site))
                    .contains("holiday")) {
                  readers.add(device.getKey());
                }
              }
              assertThat(readers).isSubsetOf(people);
              return readers.size() == people.length;
            });
  }
}
