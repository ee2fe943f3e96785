package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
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

  @TempDir private Path folder;
  private final Map<String, String> devices = new TreeMap<>(Map.of("stranger", ""));
  private Dockerd engine;
  private RunningAgent node;

  @AfterEach
  void endServices() throws Exception {
    RunningAgent.endServices(folder);
  }

  @Test
  void itsRuleFollowsItAndItsCopies() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "needs caddy");
    new Bash(folder)
        .said(
            "chmod 755 .; echo bread and honey >password; openssl req -x509 -newkey ec -pkeyopt"
                + " ec_paramgen_curve:prime256v1 -nodes -days 90 -subj /CN=given -keyout k.pem -out c.pem"
                + " -addext 'subjectAltName=DNS:*.home.example,DNS:home.example'");
    String web =
        "services: {web: {enabled: true, domain: home.example, certificates: [{certificate: %s/c.pem, key: %1$s/k.pem}]}}";
    try (Dockerd started = Dockerd.start(Files.createDirectory(folder.resolve("engine")));
        RunningAgent agent =
            RunningAgent.beside(
                started, OUTSIDE, "backups: {form: archive}", folder, web.formatted(folder))) {
      engine = started;
      node = agent;
      String backup = makePrivateAfterABackup();
      cloneAndAnnounceAgain(backup);
      removeAndRestore(backup);
      showAddresses();
      run("module disable web");
    }
  }

  private String makePrivateAfterABackup() throws Exception {
    for (String name : List.of("joan", "maria")) {
      run("user add " + name + " --password-file " + folder + "/password");
      devices.put(
          name,
          run("device add " + name + " phone")
              .lines()
              .filter(it -> it.matches("\\S{20,}"))
              .findFirst()
              .orElseThrow());
    }
    assertThat(run("stack create photos -f " + site("web", "6000:80")))
        .contains("Browsers refuse to open port 6000");
    opensFor("photos", "joan", "maria", "stranger");
    String backup = run("backup create photos").replaceAll("(?s).*(photos_[0-9TZ]{16}).*", "$1");
    assertThat(node.run("web", "allow", "our Album", "Maria", "joan").output())
        .contains("maria; joan");
    run("stack update photos -f " + site("gallery", "127.0.0.1:18080:80"));
    opensFor("photos", "joan", "maria");
    return backup;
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
                .formatted(engine.netns(), arguments));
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
