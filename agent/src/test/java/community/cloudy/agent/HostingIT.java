package community.cloudy.agent;

import static community.cloudy.agent.AppNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.containers.tenants.TenantImages;
import community.cloudy.gossip.serf.host.MountNamespace;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two tenants from a real LDAP directory and the owner on one node, in the order of their story.
 */
@Tag("web")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-lived")
@Tag("app-roots")
final class HostingIT {
  private static final String OFFER =
      "hosting offer --memory 384m --cpus 1 --disk 96m --total-memory 768m --total-cpus 2 --total-disk 256m";
  private static final String IMAGE = "cloudy/busybox:1";
  private static final String WIKI = "maria-dokuwiki";
  private static final String SITE =
      """
      services:
        web:
          image: %s
          command: [sh, -c, "[ -e /data/index.html ] || echo holiday >/data/index.html; exec httpd -f -p 80 -h /data"]
          init: true
          restart: always
          mem_limit: 64m
          ports: ["18080:80"]
          volumes: [data:/data]
      volumes: {data: {}}
      """
          .formatted(IMAGE);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Namespaces namespaces = new Namespaces();
  private Path folder;
  private Slapd slapd;
  private HostingNode host;
  private AppNode node;
  private Map<String, String> dokuwiki;
  private HostingNode.Member maria;
  private HostingNode.Member joan;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    Dockerd.needed();
    folder = Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
    slapd = Slapd.start(Files.createDirectory(folder.resolve("ldap")));
    host = new HostingNode(folder.resolve("a"), slapd);
    node = host.node;
    host.start();
    maria = host.logIn("maria");
    joan = host.logIn("joan");
  }

  @AfterAll
  void stop() throws IOException {
    Optional.ofNullable(slapd).ifPresent(Slapd::close);
    if (host != null) {
      host.close();
    }
    namespaces.close();
  }

  @Test
  @Order(1)
  void nothingIsOfferedUntilTheBoxCanEnforceIt() throws Exception {
    assertThat(maria.refused("app install dokuwiki")).contains("accepts no new tenants");
    assertThat(node.tries(OFFER).output()).containsIgnoringCase("box care");
    host.startRootService();
    assertThat(node.tries(OFFER).output()).contains("needs DNS names and HTTPS");
    assertThat(maria.cloudy("hosting hosts")).doesNotContain("attic");
    dokuwiki = host.makeWiki();
    host.furnish(dokuwiki, "2022.07.31-2");
    node.cloudy("module enable tally");
    eventually(() -> node.cloudy(OFFER));
    assertThat(node.tries("hosting offer --total-cpus 999").output()).contains("Offer less");
    eventually(
        () -> assertThat(maria.cloudy("hosting hosts")).containsPattern("attic +2 +384.0 MiB"));
    assertThat(joan.refused("stack create joan-site -f " + file(SITE)))
        .contains("only apps of its catalogue");
    assertThat(node.cloudy("hosting apps"))
        .containsPattern("wordpress +cloudy +896.0 MiB .* no")
        .containsPattern("dokuwiki +garden .* yes");
    assertThat(get(maria, "/v1/apps").findValuesAsText("catalogue")).containsExactly("garden");
  }

  @Test
  @Order(2)
  void aMemberGetsAWikiInTenPresses() throws Exception {
    eventually(
        () ->
            assertThat(node.browser().get("http://" + HostingNode.ADDRESS + ":8099/"))
                .contains("Host it at attic"));
    host.onPhone("install", "maria", Slapd.PASSWORD, folder);
    assertThat(maria.cloudy("web allow " + WIKI)).contains("These may open", "maria");
    maria.cloudy("web allow " + WIKI + " --everybody");
    eventually(() -> new AppUser(node, "dokuwiki", WIKI).write("firstword"));
    assertThat(maria.cloudy("app login " + WIKI)).contains(node.password(WIKI));
    assertThat(get(maria, "/v1/backup-schedules").toString()).contains(WIKI);
    assertThat(maria.refused("app install dokuwiki --catalogue garden"))
        .contains("needs 256 MiB", "128 MiB left");
    assertThat(maria.cloudy("stack ls")).contains(WIKI).doesNotContain(WIKI + "-2");
  }

  @Test
  @Order(3)
  void composeFilesGetNoExceptions() throws Exception {
    node.cloudy("hosting offer --compose");
    node.cloudy("stack grant _all bind:" + Files.createDirectory(folder.resolve("films")));
    node.engine.docker("import", node.folder + "/engine/busybox.tar", "homemade:1");
    node.engine.docker("pull", IMAGE);
    node.cloudy("stack create household -f " + file(SITE));
    Map<String, String> refusals =
        Map.of(
            SITE.replace(IMAGE, "homemade:1"), "public registry",
            SITE.replace("data:/data", "'" + folder + "/films:/data:ro'"), "Remove it",
            SITE.replace("{}}", "{external: true, name: others_data}}"), "Remove it");
    for (var refusal : refusals.entrySet()) {
      assertThat(joan.refused("stack create joan-site -f " + file(refusal.getKey())))
          .contains(refusal.getValue());
    }
    assertThat(node.tries("stack create joan-site -f " + file(SITE)).output())
        .contains("belongs to a tenant");
    assertThat(node.tries("stack grant joan-site privileged").output())
        .contains("belongs to a tenant");
    joan.cloudy("stack create joan-site -f " + file(SITE));
    joan.cloudy("app install dokuwiki --catalogue garden --for everybody");
    assertAllAnswer();
  }

  /** Reads a list in pages of one. An empty page would have another's entry in its cursor. */
  private List<String> oneByOne(HostingNode.Member tenant, String list) throws Exception {
    List<String> all = new ArrayList<>();
    for (String cursor = "start"; !cursor.isEmpty(); ) {
      JsonNode page = get(tenant, "/v1/" + list + "?limit=1&cursor=" + cursor);
      assertThat(page.path(list)).as(page.toString()).hasSize(1);
      all.add(identity(page.path(list).path(0)));
      cursor = page.path("next_cursor").asText();
    }
    return all;
  }

  private static String identity(JsonNode entry) {
    return entry.path("id").asText() + entry.path("name").asText();
  }

  @Test
  @Order(4)
  void everyOperationWithAnothersIdsIsRefusedAndTellsNothing() throws Exception {
    Map<String, String> marias = ids(maria, WIKI, "app");
    Map<String, String> joans = ids(joan, "joan-site", "web");
    int tried = new ForeignIds(joan, marias, http).assertAllAreRefusedAndTellNothing();
    assertThat(new ForeignIds(maria, joans, http).assertAllAreRefusedAndTellNothing())
        .isEqualTo(tried)
        .isGreaterThan(200);
    System.out.println(tried + " operations");
  }

  @Test
  @Order(4)
  void listsEventsLogsAndRestoresAreOnlyOfOnesOwn() throws Exception {
    Map<String, String> joans = ids(joan, "joan-site", "web");
    for (String list :
        List.of(
            "stacks",
            "installed",
            "containers",
            "backups",
            "jobs",
            "events",
            "modules/web/sites",
            "hosting")) {
      assertThat(get(joan, "/v1/" + list).toString())
          .as(list)
          .contains("joan-site")
          .doesNotContain("maria", "household");
    }
    for (String list : List.of("stacks", "containers", "backups")) {
      assertThat(oneByOne(joan, list))
          .as(list)
          .containsExactlyInAnyOrderElementsOf(
              get(joan, "/v1/" + list).path(list).valueStream().map(HostingIT::identity).toList());
    }
    HttpRequest stream =
        joan.request("/v1/events")
            .header("Accept", "text/event-stream")
            .header("Last-Event-ID", "old")
            .build();
    try (Stream<String> lines = http.send(stream, BodyHandlers.ofLines()).body()) {
      assertThat(
              lines.takeWhile(it -> !it.contains(joans.get("jobs"))).collect(Collectors.joining()))
          .contains("joan-site")
          .doesNotContain("maria", "household");
    }
    assertThat(joan.refused("backup restore " + joans.get("backups") + " --replace --as " + WIKI))
        .contains("must begin with joan-");
    joan.cloudy("logs " + joans.get("containers").substring(0, 12));
    joan.cloudy("backup restore " + joans.get("backups") + " --replace");
  }

  @Test
  @Order(4)
  void aSiteForPeopleOpensForItsOwnTenantAndNoOther() throws Exception {
    joan.cloudy("web allow joan-site --people");
    try {
      assertThat(get(joan, "/v1/whoami/sites").toString()).contains("joan-site");
      assertThat(get(maria, "/v1/whoami/sites").toString())
          .contains(WIKI)
          .doesNotContain("joan-site");
      joan.cloudy("web allow joan-site --group tenant");
      assertThat(get(maria, "/v1/whoami/sites").toString()).contains("joan-site");
    } finally {
      joan.cloudy("web allow joan-site --everybody");
    }
  }

  @Test
  @Order(4)
  void aTenantsBackupIsTheOwnersOnlyOnceAnAdminTakesItOver() throws Exception {
    Path export = folder.resolve("joans.zip");
    joan.cloudy("hosting download joan-site " + export);
    String restore = "backup restore " + get(joan, "/v1/backups").at("/backups/0/id").asText();

    try (ZipFile zip = new ZipFile(export.toFile())) {
      byte[] manifest = zip.getInputStream(zip.getEntry("manifest.json")).readAllBytes();
      assertThat(Json.read(manifest).path("tenant").asText()).isEqualTo("joan");
    }
    for (String line : List.of(restore + " --as taken", "hosting import " + export + " taken")) {
      assertThat(node.tries(line).output()).contains("the tenant joan", "--take-over");
    }
    // A zip may begin with anything, which makes this one several pieces long.
    Path large = Files.write(folder.resolve("large.zip"), new byte[2 << 20]);
    Files.write(large, Files.readAllBytes(export), StandardOpenOption.APPEND);
    assertThat(node.tries("hosting import " + large + " taken").output())
        .contains("the tenant joan");
    assertThat(joan.refused(restore + " --replace --take-over")).contains("Only an admin");
    assertThat(node.cloudy("stack ls")).doesNotContain("taken");
    node.cloudy(restore + " --as taken --take-over");
    node.cloudy("stack rm taken --data");
  }

  private Map<String, String> ids(HostingNode.Member member, String stack, String service)
      throws Exception {
    member.cloudy("backup create " + stack);
    JsonNode job = get(member, "/v1/jobs").path("jobs").path(0);
    return Map.of(
        "stacks",
        stack,
        "containers",
        node.engine.container(stack, service),
        "backups",
        get(member, "/v1/backups").at("/backups/0/id").asText(),
        "jobs",
        job.path("id").asText(),
        "sites",
        "container-" + stack + "-" + service);
  }

  /**
   * One host in a namespace of the test plays the home LAN and, at a documentation address, the
   * Internet.
   */
  @Test
  @Order(5)
  void aTenantReachesTheInternetButNotTheLanTheNodeOrOthers() throws Exception {
    Namespace box = node.engine.namespace();
    Namespace lan = namespaces.add();
    box.link("lan", lan, "eth0");
    box.up("lan", "192.168.77.1/24");
    lan.up("eth0", "192.168.77.2/24", "203.0.113.9/32");
    box.run("ip route add 203.0.113.9 via 192.168.77.2");
    List<String> server = lan.enter("busybox", "httpd", "-f", "-p", "80", "-h", folder + "/films");
    node.spawn("lan", server.toArray(String[]::new));
    String wiki =
        node.engine.docker(
                "inspect",
                "-f",
                "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
                node.engine.container(WIKI, "app"))
            + ":8080";
    List<String> closed =
        List.of("192.168.77.2:80", HostingNode.ADDRESS + ":8099", HostingNode.ADDRESS + ":18080");
    eventually(() -> assertThat(reached("joan-site", "203.0.113.9:80")).isTrue());
    for (String place : closed) {
      eventually(() -> assertThat(reached("household", place)).as(place).isTrue());
      assertThat(reached("joan-site", place)).as(place).isFalse();
    }
    assertThat(node.browser().get("http://" + wiki)).contains("\n200 ");
    assertThat(reached("joan-site", wiki)).isFalse();
  }

  private boolean reached(String stack, String place) throws Exception {
    return node.exec(stack, "web", "timeout 2 wget -S -O /dev/null http://" + place + "/ 2>&1 || :")
        .contains("HTTP/1.");
  }

  /** Each attempt ends by itself, a little beyond its limit. */
  @Test
  @Order(6)
  void oneTenantFillsMemoryDiskAndProcessesAndTheOthersAnswer() throws Exception {
    assertThat(inSite("cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us 2>&1"))
        .contains("16600");
    assertThat(inSite("dd if=/dev/zero of=/dev/null bs=128M count=1; echo ended $?"))
        .contains("ended 137");
    for (String file : List.of("/filling", "/etc/hostname", "/data/filling")) {
      inSite("rm -f /filling; : >/etc/hostname; sync");
      assertThat(
              inSite(
                  "for i in $(seq 16); do dd if=/dev/zero bs=1M count=8 conv=fsync 2>&1 >>"
                      + file
                      + "; done"))
          .as(file)
          .contains("No space left");
    }
    assertThat(inSite("(for i in $(seq 100); do sleep 600 >/dev/null 2>&1 & done) 2>&1"))
        .contains("can't fork");
    new AppUser(node, "dokuwiki", WIKI).write("secondword");
    assertOthersAnswer();
    assertThat(joan.cloudy("hosting")).containsPattern("9[56]\\.\\d MiB of 96.0 MiB");
    joan.cloudy("stack restart joan-site");
    assertAllAnswer();
  }

  @Test
  @Order(7)
  void suspendingStopsAtOnceAndKeepsTheData() throws Exception {
    node.cloudy("hosting suspend Joan --note noisy");
    assertThat(node.engine.docker("ps")).doesNotContain("joan-");
    assertThat(joan.refused("stack up joan-site")).contains("suspended");
    assertThat(node.tries("stack up joan-site").output()).contains("suspended");
    assertThat(joan.cloudy("hosting")).contains("noisy");
    joan.cloudy("hosting download joan-site " + folder + "/site.zip");
    joan.cloudy("stack rm joan-dokuwiki --data");
    assertThat(node.tries("hosting quota joan --disk 1g").output()).contains("Raise the total");
    MountNamespace monitor = MountNamespace.after("true");
    try {
      assertThat(node.tries("hosting quota joan --disk 160m").output()).contains("has it mounted");
      assertThat(node.folder.resolve("var/lib/cloudy-tenants/2/layers")).isDirectory();
    } finally {
      monitor.close();
    }
    node.cloudy("hosting quota joan --disk 160m");
    List<String> saved =
        get(joan, "/v1/backups").findValuesAsText("id").stream()
            .filter(it -> it.startsWith("joan-site"))
            .toList();
    for (String how :
        List.of(saved.get(0) + " --replace", saved.get(saved.size() - 1) + " --as joan-dokuwiki")) {
      assertThat(node.cloudy("backup restore " + how)).contains("stays stopped");
    }
    joan.cloudy("hosting download joan-dokuwiki " + folder + "/clone.zip");
    try (ZipFile zip = new ZipFile(folder + "/clone.zip")) {
      assertThat(zip.stream().map(ZipEntry::getName)).anyMatch(it -> it.endsWith(".tar"));
    }
    assertThat(node.engine.docker("ps")).doesNotContain("joan-");
    node.cloudy("hosting resume joan");
    assertAllAnswer();
    node.awaitOk("joan-dokuwiki");
    joan.cloudy("stack rm joan-dokuwiki --data --no-backup");
    assertThat(
            inSite(
                "dd if=/dev/zero of=/data/more bs=1M count=24 conv=fsync && rm /data/more /data/filling && echo fits"))
        .contains("fits");
  }

  @Test
  @Order(8)
  void afterARebootNothingOfTenantsRunsWithoutItsIsolation() throws Exception {
    String container = node.engine.container("joan-site", "web");
    node.agent().close();
    node.engine.restart();
    node.engine.docker("stop", container);
    host.unmount();
    node.engine.inside("iptables", "-t", "mangle", "-F");
    assertThatThrownBy(() -> node.engine.docker("start", container))
        .isInstanceOf(IOException.class);
    Files.delete(node.folder.resolve("run/cloudy-box.sock"));
    host.start();
    eventually(
        () -> assertThat(node.tries("doctor").output()).containsPattern("(?i)hosting.*box care"));
    eventually(() -> assertThat(node.cloudy("hosting hosts")).doesNotContain("attic"));
    assertThat(node.engine.docker("ps")).doesNotContain("joan-", "maria-");
    host.startRootService();
    eventually(() -> node.cloudy("hosting offer"));
    maria = host.logIn("maria");
    joan = host.logIn("joan");
    assertAllAnswer();
    assertThat(reached("joan-site", "192.168.77.2:80")).isFalse();
    assertThat(inSite("grep /etc/hosts /proc/mounts")).contains("/dev/loop");
  }

  @Test
  @Order(9)
  void aWikiMovesToASecondHostAndToAnOwnBoxWithItsPagesAndAccessList() throws Exception {
    Path saved = folder.resolve("wiki.zip");
    host.onPhone("download", "maria", Slapd.PASSWORD, saved);
    eventually(() -> assertThat(node.browser().get(AppNode.url(WIKI))).contains(".cloudy/login"));
    try (HostingNode second = new HostingNode(folder.resolve("b"), slapd)) {
      second.start();
      second.startRootService();
      second.node.engine.copyRegistry(node.engine);
      Map<String, String> wiki = second.furnish(dokuwiki, "2022.07.31-1");
      eventually(() -> second.node.cloudy(OFFER));
      String to =
          " --to "
              + second.node.agent().url()
              + " --password-file "
              + maria.password()
              + " --login ";
      assertThat(joan.refused("hosting move joan-site" + to + "joan"))
          .contains("only the apps of its catalogue");
      String container = node.engine.container(WIKI, "app");
      assertThat(maria.refused("hosting move " + WIKI + to + "maria"))
          .contains("has only 2022.07.31-1");
      assertThat(node.engine.container(WIKI, "app")).isEqualTo(container);
      assertThat(second.logIn("maria").refused("hosting import " + saved + " early"))
          .contains("has only 2022.07.31-1")
          .doesNotContainIgnoringCase("archive");
      wiki.compute(
          "app.yaml",
          (name, text) ->
              text.replace("2022.07.31-1", "2022.07.31-4")
                  + "upgrades: [{version: '2022.07.31-3', compose: compose.yaml}]\n");
      second.node.publish("garden", List.of(wiki));
      maria.cloudy("web allow " + WIKI + " admin");
      node.cloudy("hosting suspend maria");
      assertThat(maria.cloudy("hosting move " + WIKI + to + "maria"))
          .contains("from version 2022.07.31-2 to 2022.07.31-4", "directory: admin");
      assertThat(second.node.cloudy("stack show " + WIKI + " -o json"))
          .contains("2022.07.31-4")
          .doesNotContain("\"newest\"");
      assertThat(second.node.password(WIKI)).isEqualTo(node.password(WIKI));
      assertThat(node.state(WIKI)).isEqualTo("down");
      eventually(
          () -> assertThat(second.node.cloudy("web allow " + WIKI)).containsPattern("maria(?!-)"));
      assertThat(second.node.browser().get(AppNode.url(WIKI))).doesNotContain("dokuwiki__site");
      second.logIn("maria").cloudy("web allow " + WIKI + " --everybody");
      eventually(
          () -> new AppUser(second.node, "dokuwiki", WIKI).assertHas("firstword", "secondword"));
      second.onPhone("bring", "admin", second.node.agent().password(), saved);
      eventually(() -> second.node.cloudy("web allow mine --everybody"));
      eventually(
          () -> new AppUser(second.node, "dokuwiki", "mine").assertHas("firstword", "secondword"));
    }
  }

  @Test
  @Order(10)
  void dataStayUntilTheDayOfTheNoticeAndTheTallyCounts() throws Exception {
    eventually(() -> assertThat(node.cloudy("tally attic")).containsPattern("\\(tenants\\).*apps"));
    node.cloudy("hosting notice joan " + LocalDate.now(ZoneId.systemDefault()).plusDays(30));
    assertThat(node.tries("hosting remove joan").output())
        .contains("cannot be removed yet. Give notice");
    assertThat(node.tries("hosting notice joan " + LocalDate.now(ZoneId.systemDefault())).output())
        .contains("or a later one");
    assertThat(node.browser().get(AppNode.url("joan-site"))).contains("holiday");
    eventually(() -> node.cloudy("hosting notice maria " + LocalDate.now(ZoneId.systemDefault())));
    assertThat(node.cloudy("hosting remove maria"))
        .contains("Free places: 1")
        .doesNotContain("maria");
    assertThat(node.cloudy("backup ls")).contains("joan-site").doesNotContain("maria");
    assertThat(node.folder.resolve("var/lib/cloudy-tenants/1.img")).doesNotExist();
    assertThat(maria.refused("app install dokuwiki")).contains("no longer hosted");
  }

  @Test
  @Order(11)
  void aRemovedAccountsAppsGoToAnotherWhoGivesThePlaceUp() throws Exception {
    String backup =
        get(joan, "/v1/backups").findValuesAsText("id").stream()
            .filter(it -> it.startsWith("joan-site"))
            .reduce((newer, older) -> older)
            .orElseThrow();
    assertThat(node.cloudy("user remove joan")).contains("still hosted here (apps: joan-site)");
    eventually(() -> assertThat(node.tries("doctor").output()).contains("can no longer log in"));
    assertThat(node.tries("hosting hand-over joan nobody").output()).contains("no active account");
    node.cloudy("user add neus --role tenant --password-file " + joan.password());
    node.cloudy("hosting hand-over joan neus");
    HostingNode.Member neus = host.logIn("neus");
    neus.cloudy("stack create joan-diary --for me -f " + file(SITE));
    node.cloudy("user add pau --role tenant --password-file " + joan.password());
    node.cloudy("hosting hand-over neus pau");
    eventually(
        () ->
            assertThat(node.cloudy("web allow joan-diary")).contains("pau").doesNotContain("neus"));
    node.cloudy("stack rm joan-diary --data --no-backup");
    neus = host.logIn("pau");
    neus.cloudy("backup restore " + backup + " --replace");
    assertThat(neus.refused("hosting leave")).contains("still have apps");
    neus.cloudy("stack rm joan-site --data --no-backup");
    assertThat(neus.refused("hosting leave")).contains("--delete-backups");
    neus.cloudy("hosting leave --delete-backups");
    assertThat(node.cloudy("hosting")).contains("Free places: 2");
    assertThat(node.cloudy("backup ls")).doesNotContain("joan-");
  }

  /** The smallest real limit is 2 GiB, so this sets its own. */
  @Test
  @Order(12)
  void imagesBeyondTheLimitDoNotStayAndUnusedOnesMakeWay() throws Exception {
    String first = "127.0.0.1:5000/first:1";
    String second = "127.0.0.1:5000/second:1";
    node.engine.push(first, 8);
    node.engine.push(second, 8);
    var config = new EngineConfig(node.engine.socket(), Optional.empty(), Duration.ofMinutes(2), 8);
    try (Engine engine = Engine.at(config, InstantSource.system(), new SecureRandom())) {
      TenantImages images = new TenantImages(engine, folder.resolve("images"), 1, 15 << 20);
      Function<String, Image> pull =
          name ->
              images.pull(name, Progress.NONE, it -> StackImages.pull(engine.images(), name, it));
      images.prune(Set.of(pull.apply(first).id()));
      assertThatThrownBy(() -> pull.apply(second)).hasMessageContaining("too large");
      assertThat(engine.images().isHere(second)).isFalse();
      images.prune(Set.of());
      assertThat(pull.apply(second).size()).isEqualTo(images.used());
    }
  }

  private void assertOthersAnswer() {
    eventually(
        () ->
            assertThat(node.browser().get(AppNode.url(WIKI) + "/doku.php?do=index"))
                .contains("firstword"));
    eventually(
        () ->
            assertThat(node.browser().get("http://" + HostingNode.ADDRESS + ":18080/"))
                .contains("holiday"));
  }

  private void assertAllAnswer() {
    assertOthersAnswer();
    eventually(() -> assertThat(node.browser().get(AppNode.url("joan-site"))).contains("holiday"));
  }

  private String inSite(String script) throws Exception {
    return node.exec("joan-site", "web", script + "; :");
  }

  private JsonNode get(HostingNode.Member member, String path) throws Exception {
    return Json.read(http.send(member.request(path).build(), BodyHandlers.ofByteArray()).body());
  }

  private Path file(String compose) throws IOException {
    return Files.writeString(
        Files.createTempDirectory(folder, "stack").resolve("compose.yaml"), compose);
  }
}
