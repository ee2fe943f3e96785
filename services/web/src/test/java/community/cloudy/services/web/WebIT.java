package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.Reported;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.certificates.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The module with a real Caddy. */
@Timeout(120)
final class WebIT {
  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String SHOP = "shop.attic.cloudy.internal";

  @TempDir private Path folder;

  @BeforeAll
  static void needsCaddy() {
    assumeTrue(Bed.isInstalled(), "needs caddy");
  }

  private Bed bed(String node) throws Exception {
    return new Bed(node, folder, new TestCatalogue());
  }

  @Test
  void namesTheWholeCommandThatSignsANodeWithALongName() throws Exception {
    String node = "roof-of-the-old-school-in-sant-bartomeu-del-grau";
    try (Bed bed = bed(node)) {
      WebInstance web = bed.start("");
      Bed.well(web);

      assertThat(web.status().health().message().toString())
          .endsWith("cloudy reverse-proxy sign " + node);
    }
  }

  @Test
  void servesWhatIsAnnouncedByItsNameAndShowsAPageToOthers() throws Exception {
    try (Bed bed = bed("attic")) {
      WebInstance web = bed.start("");
      Bed.well(web);
      assertThat(web.status().health().message().toString())
          .endsWith("cloudy reverse-proxy sign attic");
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "/start")));
      String url = "http://" + SHOP + "/x?y";
      await().atMost(SOON).until(() -> bed.curl(url).contains("Path: /x?y"));
      assertThat(bed.curl("http://web-app.attic.cloudy.internal/a")).contains("Path: /a");
      assertThat(bed.curl("-L", "http://" + SHOP + "/")).contains("Path: /start");
      assertThat(bed.curl("http://anything.attic.cloudy.internal/"))
          .contains("lang=\"en\"", "Tom &amp; shop", "http://tom-shop.attic.cloudy.internal")
          .doesNotContain("root.crt");
      assertThat(bed.curl("-H", "Accept-Language: ca-ES,es", "http://127.0.0.1/"))
          .contains("lang=\"ca\"");
      assertThat(bed.curl("http://127.0.0.1/es")).contains("lang=\"es\"");
    }
  }

  @Test
  void whoComesByTheAddressSeesWhatTheCommunityOffers() throws Exception {
    try (Bed bed = bed("attic")) {
      WebInstance web = bed.start("");
      Bed.well(web);
      assertThat(bed.curl("http://127.0.0.1/")).contains("<h1>attic</h1>");
      int port = bed.app.getAddress().getPort();
      bed.context.publicPage(new ServiceEndpoint("http", "127.0.0.1", port, ""));

      await().atMost(SOON).until(() -> bed.curl("http://127.0.0.1/?q=a").contains("Path: /?q=a"));
      assertThat(bed.curl("http://127.0.0.1/en")).contains("<h1>attic</h1>");
      for (String name : List.of("attic", "unknown.attic")) {
        assertThat(bed.curl("http://" + name + ".cloudy.internal/")).contains("<h1>attic</h1>");
      }
    }
  }

  @Test
  void servesAsManySitesAsANodeMayHave() throws Exception {
    try (Bed bed = bed("attic")) {
      List<Service> all = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        all.add(bed.announced("site" + i, "web-app", ""));
      }
      bed.catalogue.set(all);
      WebInstance web = bed.start("");
      Bed.well(web);
      assertThat(folder.resolve("attic/config/current/caddy.json").toFile().length())
          .isGreaterThan(1 << 18);
      assertThat(bed.curl("http://site199.attic.cloudy.internal/a")).contains("Path: /a");

      web.reload(bed.settings("'allow': {'site7': {'logins': ['maria']}}"));
      assertThat(bed.curl("http://site7.attic.cloudy.internal/a")).doesNotContain("Path: /a");
      bed.catalogue.set(all.subList(0, 8));
      await()
          .atMost(SOON)
          .until(() -> !bed.curl("http://site199.attic.cloudy.internal/a").contains("Path: /a"));
      Bed.well(web);
    }
  }

  @Test
  void saysThatItDoesNotFollowWhatIsAnnounced() throws Exception {
    try (Bed bed = bed("attic")) {
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      WebInstance web = bed.start("");
      Bed.well(web);
      Path inTheWay = Files.createDirectories(folder.resolve("attic/config/current.new/file"));
      bed.catalogue.set(List.of(bed.announced("garden", "web-app", "")));
      await()
          .atMost(SOON)
          .until(() -> web.status().health().evidence().contains("before the last change"));
      assertThat(web.status().health().state()).isEqualTo(Health.State.FAILING);

      Files.delete(inTheWay);
      bed.catalogue.set(List.of(bed.announced("barn", "web-app", "")));
      Bed.well(web);
      assertThat(bed.curl("http://barn.attic.cloudy.internal/a")).contains("Path: /a");
    }
  }

  @Test
  void dropsHeadersThatClaimToBeSomebodyAndSaysWhoCalls() throws Exception {
    try (Bed bed = bed("attic")) {
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      Bed.well(bed.start(""));
      String got =
          bed.curl(
              "-H",
              "Remote-User: admin",
              "-H",
              "Remote_User: admin",
              "-H",
              "X-Forwarded-User: admin",
              "-H",
              "X-Forwarded-For: 10.6.6.6",
              "-H",
              "Forwarded: for=10.6.6.6",
              "-H",
              "X-Authentik-Username: admin",
              "-H",
              "X-Mine: {env.HOME}",
              "http://" + SHOP + "/");
      assertThat(got)
          .doesNotContain("admin", "10.6.6.6")
          .containsIgnoringCase("X-Forwarded-For: 127.0.0.1")
          .containsIgnoringCase("X-Forwarded-Host: " + SHOP)
          .containsIgnoringCase("X-Forwarded-Proto: http")
          .containsIgnoringCase("Host: " + SHOP)
          .contains("{env.HOME}");
    }
  }

  @Test
  void speaksTlsOnceAnAdminHasSignedAndItHasFetchedThat() throws Exception {
    AtomicReference<WebInstance> signer = new AtomicReference<>();
    TestCatalogue catalogue = new TestCatalogue();
    try (Bed admin = new Bed("mill", folder, catalogue);
        Bed bed = new Bed("attic", folder, new TestCatalogue());
        Listener peerPort = new Listener(exchange -> signer.get().published().answer(exchange))) {
      WebInstance door = bed.start("");
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      Bed.well(door);
      String key = door.status().services().get(0).offer().attributes().get("key");
      ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", bed.plain, "");
      catalogue.set(
          List.of(Bed.service("attic", "door", "door", at, Map.of("key", key), Trust.PINNED)));
      WebInstance signing = admin.start("");
      signer.set(signing);
      peerPort.open(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
      bed.catalogue.peers().put("mill", peerPort.places().get(0));
      JsonNode asked = Bed.call(signing, "GET", "/requests", MissingNode.getInstance());
      JsonNode request = asked.path("requests").path(0);
      assertThat(request.path("label").asText()).isEqualTo("attic");

      CommunityRoot root = CommunityRoot.create("cloudy.internal", "The valley", Instant.now());
      byte[] spki = Base64.getDecoder().decode(request.path("key").asText());
      NodeChain chain =
          root.sign("attic", Pem.publicKey(spki), Instant.now(), Duration.ofDays(1000));
      Bed.call(
          signing, "POST", "/certificates", Bed.JSON.createObjectNode().put("chain", chain.pem()));
      Bed.well(signing);
      Service signs =
          Bed.service(
              "mill",
              "door",
              "door",
              new ServiceEndpoint("http", "127.0.0.1", admin.plain, ""),
              signing.status().services().get(0).offer().attributes(),
              Trust.PINNED);
      assertThat(signs.offer().attributes()).containsEntry("signs", "yes");
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", ""), signs));

      String installed = "http://attic.cloudy.internal/root.crt";
      String fingerprint = NodeChain.fingerprint(root.root());
      await().atMost(SOON).until(() -> door.issues().toString().contains(fingerprint));
      assertThat(door.own().chain()).isEmpty();
      door.reload(bed.settings("'root': '" + fingerprint + "'"));
      await().atMost(SOON).until(() -> bed.curl(installed).startsWith("-----BEGIN CERTIFICATE"));
      Path anchor = Files.writeString(folder.resolve("root.pem"), bed.curl(installed));
      String url = "https://" + SHOP + ":" + bed.secure + "/";
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(bed.curl("--cacert", anchor.toString(), url))
                      .containsIgnoringCase("X-Forwarded-Proto: https"));
      assertThat(bed.curl("-o", "/dev/null", "-w", "%{redirect_url}", "http://" + SHOP + "/a?b"))
          .isEqualTo(url + "a?b");
      assertThat(bed.curl("http://attic.cloudy.internal/"))
          .contains("root.crt", url.replace("shop", "tom-shop"));
      assertThat(door.status().services().get(0).offer().attributes())
          .doesNotContainKey("key")
          .containsKey("root");
    }
  }

  @Test
  void signsWithARootThatItDoesNotKeep() throws Exception {
    TestCatalogue catalogue = new TestCatalogue();
    try (Bed bed = new Bed("attic", folder, catalogue)) {
      WebInstance web = bed.start("");
      String key = web.status().services().get(0).offer().attributes().get("key");
      ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", bed.plain, "");
      catalogue.set(
          List.of(Bed.service("attic", "door", "door", at, Map.of("key", key), Trust.OWN)));
      ObjectNode wanted =
          Bed.JSON.createObjectNode().put("name", "The valley").put("passphrase", "four words");
      assertThatThrownBy(() -> Bed.call(web, "POST", "/root", wanted))
          .hasMessageContaining("12 characters");
      wanted.put("passphrase", "these are four words");
      String root = Bed.call(web, "POST", "/root", wanted).path("file").asText();

      ObjectNode asked = Bed.JSON.createObjectNode().put("root", root).put("passphrase", "others");
      asked.putArray("nodes").add("attic");
      assertThatThrownBy(() -> Bed.call(web, "POST", "/signatures", asked))
          .hasMessageContaining("the file or the passphrase is wrong");
      asked.put("passphrase", "these are four words");
      JsonNode signed = Bed.call(web, "POST", "/signatures", asked).path("signed").path(0);

      assertThat(signed.path("name").asText()).isEqualTo("attic.cloudy.internal");
      assertThat(web.own().chain()).isPresent();
      asked.putArray("nodes").add("mill");
      assertThatThrownBy(() -> Bed.call(web, "POST", "/signatures", asked))
          .hasMessageContaining("mill has not asked");
      byte[] file = Base64.getDecoder().decode(root);
      try (Stream<Path> kept = Files.walk(folder)) {
        assertThat(kept.filter(Files::isRegularFile))
            .isNotEmpty()
            .noneMatch(it -> Arrays.equals(bytes(it), file));
      }
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  @Test
  void takesNoCertificateOfAnotherRootUnlessItIsToldTo() throws Exception {
    try (Bed bed = bed("attic")) {
      WebInstance web = bed.start("");
      Instant now = Instant.now();
      CommunityRoot first = CommunityRoot.create("cloudy.internal", "First", now);
      CommunityRoot second = CommunityRoot.create("cloudy.internal", "Second", now);
      String pem =
          Bed.call(web, "GET", "/certificate", MissingNode.getInstance()).path("request").asText();
      Request request = Request.of(pem);
      assertThat(request.label()).isEqualTo("attic");
      Duration life = Duration.ofDays(900);
      web.accept(first.sign("attic", request.key(), now, life));
      NodeChain other = second.sign("attic", request.key(), now, life);
      assertThatThrownBy(() -> web.accept(other)).hasMessageContaining("set root to the new one");
      web.reload(bed.settings("'root': '" + NodeChain.fingerprint(second.root()) + "'"));
      web.accept(other);
      assertThat(web.status().facts()).containsEntry("root", NodeChain.fingerprint(second.root()));
    }
  }

  @Test
  void tellsInTimeThatTheCertificateEnds() throws Exception {
    try (Bed bed = bed("attic")) {
      WebInstance web = bed.start("");
      Instant now = Instant.now();
      CommunityRoot root = CommunityRoot.create("cloudy.internal", "The valley", now);
      web.accept(root.sign("attic", web.own().key(), now, Duration.ofDays(20)));
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(web.status().health().message().toString())
                      .startsWith("the certificate expires on")
                      .endsWith("cloudy reverse-proxy sign attic"));
      assertThat(web.status().health().state()).isEqualTo(Health.State.FAILING);
      assertThat(web.status().services().get(0).offer().attributes()).containsKey("key");
    }
  }

  @Test
  void showsCertificatesThatComeFromElsewhereAndLetsPeopleInToClosedPorts() throws Exception {
    try (Bed bed = bed("attic")) {
      String files = "'certificate': '%1$s/c.pem', 'key': '%1$s/k.pem'".formatted(folder);
      String domain = "'domain': 'cloud.example.org', 'certificates': [{" + files + "}]";
      assertThatThrownBy(() -> bed.start(domain)).hasMessageContaining("there is no such file");
      given("*.cloud.example.org");
      ServiceEndpoint at =
          new ServiceEndpoint("http", "127.0.0.1", bed.app.getAddress().getPort(), "/");
      ServiceSpec spec =
          ServiceSpec.of("container-blog-web", "blog", "Blog", "", List.of(at), new TreeMap<>());
      bed.context.containerServices(
          List.of(
              new ContainerService(
                  "blog", spec, false, Optional.empty(), new TreeMap<>(), Optional.empty())));
      bed.context.address(InetAddress.getByName("192.0.2.7"));
      WebInstance web = bed.start(domain.replace("'domain'", "'listen': [], 'domain'"));
      Bed.well(web);
      String url = "https://blog.cloud.example.org:" + bed.secure + "/";
      assertThat(bed.curl("--cacert", folder + "/c.pem", url)).contains("Path: /");
      assertThat(web.status().services())
          .filteredOn(service -> service.id().equals("container-blog-web"))
          .singleElement()
          .satisfies(
              service -> {
                assertThat(service.offer().attributes()).containsEntry("url", url);
                assertThat(service.offer().endpoints().get(0).port()).isEqualTo(bed.plain);
              });

      Files.writeString(folder.resolve("k.pem"), "nothing\n");
      assertThatThrownBy(() -> web.reload(bed.settings(domain)))
          .hasMessageContaining("not an unencrypted private key");
      assertThat(bed.curl("--cacert", folder + "/c.pem", url)).contains("Path: /");
    }
  }

  @Test
  void maintenanceCoversEveryNameButNoHealthCheckAndEndsWithoutAReload() throws Exception {
    try (Bed bed = bed("attic")) {
      Service alias = bed.announced("alias", "website", "/start");
      bed.catalogue.set(List.of(alias, bed.announcedApart("other", "website")));
      ServiceSpec spec =
          ServiceSpec.of(
              "container-blog-web",
              "blog",
              "Blog",
              "",
              alias.offer().endpoints(),
              new TreeMap<>(Map.of("container", "blog-web")));
      bed.context.containerServices(
          List.of(
              new ContainerService(
                  "blog", spec, false, Optional.empty(), new TreeMap<>(), Optional.empty())));
      WebInstance web = bed.start(Visit.settings(folder));
      Bed.well(web);
      Visit visit = new Visit(bed, folder, "ana");
      bed.context.stacksInMaintenance(Set.of("blog"));
      web.access().store().enforce();

      assertThat(visit.once(visit.url("blog", "/"), "-H", "X-Cloudy-Check: guess"))
          .contains(" 503", "Down for maintenance");
      assertThat(visit.once(visit.url("alias", "/"), "-H", "Accept-Language: es"))
          .contains(" 503", "En mantenimiento");
      assertThat(visit.once(visit.url("other", "/"))).contains("Path: /");
      String pass = web.route("blog", "web", "blog").orElseThrow().pass().get("X-Cloudy-Check");
      assertThat(visit.once(visit.url("blog", "/start"), "-H", "X-Cloudy-Check: " + pass))
          .contains("Path: /start")
          .doesNotContain(pass);

      Files.writeString(folder.resolve("k.pem"), "no configuration can be made with this\n");
      bed.context.stacksInMaintenance(Set.of());
      web.access().store().enforce();
      assertThat(visit.once(visit.url("blog", "/start"))).contains("Path: /start");
    }
  }

  private void given(String name) throws Exception {
    String make =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90"
            + " -subj /CN=given -addext 'subjectAltName=DNS:%s' -keyout k.pem -out c.pem";
    Process process =
        new ProcessBuilder("bash", "-c", make.formatted(name))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void staysAsItIsIfOtherSettingsCannotBeUsed() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Bed bed = bed("attic")) {
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      WebInstance web = bed.start("");
      Bed.well(web);
      assertThatThrownBy(() -> web.reload(bed.settings("'http_port': " + taken.getLocalPort())))
          .isInstanceOf(ServiceException.class)
          .hasMessageContaining("Set another port, or stop the program that uses it");
      assertThat(bed.curl("http://" + SHOP + "/")).contains("Path: /");
      Bed.well(web);
    }
  }

  @Test
  void comesBackAfterItWasKilled() throws Exception {
    try (Bed bed = bed("attic")) {
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      WebInstance web = bed.start("");
      Bed.well(web);
      String pid = web.status().facts().get("pid");
      ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
      await().atMost(SOON).until(() -> !pid.equals(web.status().facts().get("pid")));
      Bed.well(web);
      // What it left of its socket does not keep others from controlling it.
      web.reload(bed.settings("'dashboard': false, 'domain': 'example.org'"));
      assertThat(bed.curl("http://shop.example.org/")).contains("Path: /");
    }
  }

  @Test
  void hasACaddyFollowThatRunsByItself() throws Exception {
    TestCatalogue catalogue = new TestCatalogue();
    try (Bed bed = new Bed("attic", folder, catalogue, RunMode.EXTERNAL)) {
      WebInstance web = bed.start("");
      Path file = folder.resolve("attic/config/current/caddy.json");
      String hint = "Caddy is not running with " + file;
      await().atMost(SOON).until(() -> web.status().health().evidence().equals(hint));
      Process caddy =
          new ProcessBuilder("/usr/bin/caddy", "run", "--config", file.toString())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("caddy.log").toFile())
              .start();
      try {
        Bed.well(web);
        catalogue.set(List.of(bed.announced("shop", "web-app", "")));
        await().atMost(SOON).until(() -> bed.curl("http://" + SHOP + "/").contains("Path: /"));
        assertThat(folder.resolve("attic/own/door.env")).content().startsWith("CLOUDY_DOOR=");
        web.stop();
        assertThat(bed.curl("http://" + SHOP + "/")).contains("Path: /");
      } finally {
        caddy.destroy();
        caddy.waitFor();
      }
    }
  }

  @Test
  void goesOnWithoutTheAgentWhichFindsItAgain() throws Exception {
    try (Bed bed = bed("attic")) {
      bed.catalogue.set(List.of(bed.announced("shop", "web-app", "")));
      WebInstance before = bed.start("");
      Bed.well(before);
      String pid = before.status().facts().get("pid");
      before.close();
      assertThat(bed.curl("http://" + SHOP + "/")).contains("Path: /");
      WebInstance after = bed.start("");
      Bed.well(after);
      assertThat(after.status().facts()).containsEntry("pid", pid);
      after.stop();
      assertThat(bed.curl("http://" + SHOP + "/")).contains("Failed to connect");
    }
  }

  @Test
  void aKnownSiteThatIsDownAnswers503() throws Exception {
    try (Bed bed = bed("attic")) {
      ServiceSpec spec =
          ServiceSpec.of(
              "container-blog-web",
              "blog",
              "Blog",
              "",
              List.of(new ServiceEndpoint("http", "127.0.0.1", Ports.free(), "")),
              new TreeMap<>(Map.of("container", "blog-web")));
      bed.context.containerServices(
          List.of(
              new ContainerService(
                  "blog", spec, false, Optional.empty(), new TreeMap<>(), Optional.empty())));
      WebInstance web = bed.start(Visit.settings(folder));
      Bed.well(web);
      Visit visit = new Visit(bed, folder, "ana");
      assertThat(visit.once(visit.url("blog", "/"))).contains(" 503", "does not answer");

      web.close();
      bed.context.containerServices(List.of());
      Bed.well(bed.start(Visit.settings(folder)));

      assertThat(visit.once(visit.url("blog", "/"), "-d", "a=b"))
          .contains(" 503", "does not answer");
      assertThat(visit.once(visit.url("unknown", "/"))).contains(" 307");
    }
  }

  @Test
  @BreaksSubject(Subject.Kind.SITE)
  @StopsProbe(Subject.Kind.SITE)
  void anAnnouncedSiteIsOkOnlyWhileVisitorsGetIt() throws Exception {
    try (Bed bed = bed("attic")) {
      bed.catalogue.set(
          List.of(bed.announced("shop", "web-app", "/start"), bed.announcedApart("barn", "blog")));
      WebInstance web = bed.start("");
      web.probe();
      assertThat(Reported.state(web, "site shop")).contains(Health.State.OK);

      bed.app.stop(0);
      web.reload(bed.settings("'allow': {'barn': {}}"));
      web.probe();
      web.probe();
      assertThat(Reported.issues(web))
          .map(it -> it.subject() + " " + it.code())
          .containsExactly("site barn site-unreachable", "site shop site-status");

      web.reload(bed.settings(""));
      web.probe();
      assertThat(Reported.state(web, "site barn")).contains(Health.State.OK);
      web.stop();
      Reported.awaitExpiry(bed.context, web, "site barn");
    }
  }
}
