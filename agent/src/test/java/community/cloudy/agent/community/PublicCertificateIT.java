package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.cli.Cloudy;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real named, lego, Pebble and Caddy. Tower serves the zone; attic's namespace also holds the home
 * router (dnsmasq) and the issuer, which both ask tower from outside the community's networks.
 */
@Timeout(900)
@Tag("bind")
@Tag("web")
final class PublicCertificateIT {
  private static final String ZONE = "net.valley.example";
  private static final String DELEGATED = "--server=/" + ZONE + "/192.0.2.2 --stop-dns-rebind";
  private static final String BIND =
      "bind: {enabled: true, recursion: false, catalogue: {public_zone: %s, public_nameservers: [ns.valley.example]}}"
          .formatted(ZONE);
  private static final String SETUP =
      """
      mkdir hill; chmod 755 . hill
      echo nameserver 10.97.0.1 >resolv.conf
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=IP:192.0.2.1 -keyout pebble.key -out pebble.pem
      echo '{"pebble": {"listenAddress": "192.0.2.1:14000", "managementListenAddress": "192.0.2.1:15000",
        "certificate": "pebble.pem", "privateKey": "pebble.key", "certificateValidityPeriod": 45}}' >pebble.json
      """;

  @TempDir private Path folder;
  private final Namespaces namespaces = new Namespaces();
  private List<Namespace> spaces;
  private final Map<String, Process> servers = new HashMap<>();

  @BeforeEach
  void prepare() throws Exception {
    for (String program :
        List.of("bin/caddy", "bin/lego", "bin/pebble", "sbin/named", "sbin/dnsmasq")) {
      assumeTrue(Files.isExecutable(Path.of("/usr", program)), "needs " + program);
    }
    spaces = List.of(namespaces.add(), namespaces.add());
    spaces.get(0).link("eth0", spaces.get(1), "eth0");
    spaces.get(0).up("eth0", "10.97.0.1/24", "192.0.2.1/24");
    spaces.get(1).up("eth0", "10.97.0.2/24", "192.0.2.2/24");
    Exec.run("sh", "-ec", "cd $0\n" + SETUP, folder.toString());
    serve(
        "pebble",
        "env PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 PEBBLE_AUTHZREUSE=0 pebble -config pebble.json -dnsserver 192.0.2.2:53");
    eventually(
        () -> sh("curl -fsS --cacert pebble.pem -o root.pem https://192.0.2.1:15000/roots/0"));
  }

  @AfterEach
  void end() throws Exception {
    servers.values().forEach(Process::destroyForcibly);
    for (String node : List.of("attic", "hill/tower")) {
      RunningAgent.endAll(folder.resolve(node + ".data/services"));
    }
    namespaces.close();
  }

  @Test
  void aBoxThatIsAloneGetsItsWildcard() throws Exception {
    try (Site hill = new Site(folder.resolve("hill"))) {
      route(DELEGATED + " --rebind-domain-ok=/" + ZONE + "/");
      Site.Cloudy tower = node(hill, "tower", 2, BIND);
      tower.start();
      eventually(() -> tower.cloudy("web", "domain", ZONE));
      assertThat(certificate("tower")).contains("*.tower." + ZONE);
    }
  }

  @Test
  void nodesGetAndRenewTheirWildcardsAndSayWhatIsInTheWay() throws Exception {
    try (Site home = new Site(folder);
        Site hill = new Site(folder.resolve("hill"))) {
      route("--local=/example/");
      Site.Cloudy attic = node(home, "attic", 1, "");
      attic.start();
      eventually(() -> attic.cloudy("web", "domain", "Net.Valley.Example."));
      says(attic, "No DNS server of the community serves " + ZONE);
      Site.Cloudy tower = node(hill, "tower", 2, BIND);
      tower.start();
      says(attic, "is delegated");
      route(DELEGATED);
      says(attic, "rebind protection");
      assertThat(sh("cat pebble.log")).as("the issuer was spared").doesNotContain("POST");
      assertThat(sh("dig @192.0.2.2 tower." + ZONE)).as("it has not asked").contains("NXDOMAIN");
      assertThat(sh("dig @192.0.2.2 attic.cloudy.internal")).contains("REFUSED");

      route(DELEGATED + " --rebind-domain-ok=/" + ZONE + "/");
      tower.cloudy("web", "domain", ZONE);
      says(attic, "is ready");
      assertThat(attic.cloudy("module", "show", "web")).contains("https://attic." + ZONE);
      String first = certificate("any.attic");
      assertThat(first).contains("*.attic." + ZONE).doesNotContain("tower");
      certificate("tower");
      eventually(() -> assertThat(certificate("any.attic")).isNotEqualTo(first));

      serve("pebble", "true");
      says(attic, "connection refused");
      String waiting = attic.cloudy("web", "domain");
      attic.kill();
      attic.start();
      says(attic, waiting);
      assertThat(sh("cat attic.data/services/web/own/acme-attempts.json"))
          .containsPattern("failures\" ?: ?1,");
      eventually(
          () ->
              assertThatThrownBy(() -> attic.cloudy("doctor"))
                  .hasMessageContaining("has not been renewed"));
    } catch (Exception | AssertionError e) {
      System.out.println(sh("tail -n 30 *.log hill/*.log"));
      throw e;
    }
  }

  private Site.Cloudy node(Site site, String name, int number, String more) {
    return site
        .new Cloudy(
            name,
            "10.97.0." + number,
            inside(number, "env", RunningAgent.paced(10)),
            "join: [10.97.0.1]")
        .with(
            "containers: {engine: }\nservices: {web: {enabled: true, public_certificate: {ca: 'https://192.0.2.1:14000/dir', ca_root: %s/pebble.pem}}, %s}"
                .formatted(folder, more));
  }

  /** Opens a name with only the router's DNS and the issuer's root, and returns the certificate. */
  private String certificate(String host) {
    return await()
        .atMost(Duration.ofMinutes(3))
        .ignoreExceptions()
        .until(
            () ->
                sh(
                    "curl -fsS -m 20 --cacert root.pem -o /dev/null -w '%{certs}' https://"
                        + host
                        + "."
                        + ZONE
                        + "/.cloudy/door"),
            it -> !it.isEmpty());
  }

  private static void says(Site.Cloudy node, String text) {
    eventually(() -> assertThat(node.cloudy("web", "domain")).contains(text));
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(Duration.ofMinutes(3)).ignoreExceptions().untilAsserted(check);
  }

  private void route(String options) throws Exception {
    serve("router", "/usr/sbin/dnsmasq -d -C /dev/null --no-resolv --no-hosts " + options);
  }

  private void serve(String name, String command) throws Exception {
    if (servers.containsKey(name)) {
      servers.get(name).destroyForcibly().waitFor();
    }
    servers.put(
        name,
        new ProcessBuilder(inside(1, command.split(" ")))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".log").toFile())
            .start());
  }

  private String sh(String script) throws Exception {
    return Exec.run(inside(1, "env", "-C", folder.toString(), "no_proxy=*", "sh", "-ec", script));
  }

  private List<String> inside(int space, String... command) {
    String script = "mount --bind $0 /etc/resolv.conf; exec \"$@\"";
    List<String> prefix =
        spaces.get(space - 1).enter("unshare", "-m", "sh", "-ec", script, folder + "/resolv.conf");
    return Stream.concat(prefix.stream(), Stream.of(command)).toList();
  }
}
