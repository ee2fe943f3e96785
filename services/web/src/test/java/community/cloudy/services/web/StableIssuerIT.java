package community.cloudy.services.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.NodeValues;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.stacks.StackHooks;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.web.acme.Issued;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apache's mod_auth_openidc, set up from a stack's files, while the node's names change. */
@Timeout(300)
final class StableIssuerIT {
  private static final String INSIDE = "cloud.cloudy.internal";
  private static final String PUBLIC = "'public_certificate': {'zone': 'example.org'}";
  private static final String COMPOSE =
      """
      services:
        web:
          ports: ["127.0.0.1:8080:80"]
          labels: [cloudy.service.type=pad, cloudy.service.port=80]
          command: $CLOUDY_URL $CLOUDY_OIDC_ISSUER $CLOUDY_OIDC_SECRET $CLOUDY_HOSTS_NODE
      secrets: {ca: {file: ./cloudy-ca.crt}}
      """;

  private final CommunityRoot root =
      CommunityRoot.create("cloudy.internal", "Valley", Instant.now());
  private final Map<String, byte[]> files =
      new HashMap<>(Map.of("compose.yaml", COMPOSE.getBytes(UTF_8)));
  private final int port = Ports.free();
  @TempDir private Path folder;
  private Bed bed;
  private WebInstance web;

  @BeforeEach
  void startsANode() throws Exception {
    assumeTrue(
        Bed.isInstalled() && Files.exists(OpenIdIT.MODULE),
        "needs caddy and libapache2-mod-auth-openidc");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Visit.settings(folder);
    // The node checks its public name, which must not reach a real resolver.
    System.setProperty("dns.server", "127.0.0.1:" + Ports.free());
    bed = new Bed("cloud", folder, new TestCatalogue());
    bed.context.people().add("maria", "a good one", Set.of("viewer"));
    ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", port, "");
    ServiceSpec spec =
        ServiceSpec.of("container-pad-web", "pad", "Pad", "", List.of(at), new TreeMap<>());
    bed.context.containerServices(
        List.of(
            new ContainerService(
                "pad", spec, false, Optional.empty(), new TreeMap<>(), Optional.of("/callback"))));
    start("", Duration.ofDays(80));
    web.accept(root.sign("cloud", web.own().key(), Instant.now(), Duration.ofDays(900)));
  }

  @AfterEach
  void closes() {
    System.clearProperty("dns.server");
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void anAccountOutlastsAPublicDomainAndTheStandbyIsToldItsIssuer() throws Exception {
    String account = signIn(INSIDE);

    web.reload(bed.settings(PUBLIC));

    assertThat(signIn(Visit.DOMAIN)).isEqualTo(account).endsWith(" maria maria@" + INSIDE);
    assertThat(account)
        .startsWith(web.logins("pad", List.of(), Doorway.Logins.NONE).issuer() + " ");
    files.remove(".env");
    assertThat(account).startsWith(supply(web).get(StackHooks.ISSUER) + " ");
  }

  @Test
  void anAccountOutlastsAnExpiredCertificateWithOnlyTheStacksFiles() throws Exception {
    web.reload(bed.settings(PUBLIC));
    String account = signIn(Visit.DOMAIN);

    web.stop();
    assertThat(supply(FrontDoor.NONE)).containsEntry(StackHooks.ISSUER, "");
    Files.deleteIfExists(bed.context.folder().resolve("own/issuers.json"));
    start(PUBLIC, Duration.ofDays(-1));

    assertThat(signIn(INSIDE)).isEqualTo(account).endsWith(" maria maria@" + Visit.DOMAIN);
    String site = StackHooks.ISSUER + "=https://photos." + INSIDE + "/.cloudy/openid\n";
    files.put(".env", site.getBytes(UTF_8));
    assertThat(supply(web).get("CLOUDY_HOSTS_NODE")).as("a site's name").doesNotContain("photos");
  }

  /** Starts the proxy with a public certificate that has {@code left} of its lifetime. */
  private void start(String settings, Duration left) throws IOException {
    Instant ends = Instant.now().plus(left);
    String pem =
        Files.readString(folder.resolve("c.pem")) + Files.readString(folder.resolve("k.pem"));
    String ca = bed.settings("").publicCertificate().ca();
    Issued issued = new Issued(Visit.DOMAIN, ca, ends.minus(Duration.ofDays(90)), ends, pem);
    Path own = Files.createDirectories(bed.context.folder().resolve("own"));
    new StateFile<>(
            own.resolve("acme-certificate.json"), Issued.class, new Issued("", "", ends, ends, ""))
        .change(any -> issued);
    web = bed.start(settings);
  }

  private Map<String, String> supply(FrontDoor door) {
    NodeValues.Facts facts =
        new NodeValues.Facts(door, "127.0.0.1", List.of(), List.of(), Optional.empty(), "UTC");
    files.putAll(
        new NodeValues(any -> facts)
            .apply(
                new StackHooks.Target(
                    "pad",
                    "compose.yaml",
                    it -> Optional.ofNullable(files.get(it)),
                    Map.of(),
                    false,
                    Optional.empty())));
    return EnvFile.read(new String(files.get(".env"), UTF_8));
  }

  /**
   * Returns by what the app knows Maria. Her browser trusts only the certificate of {@code node}.
   */
  private String signIn(String node) throws Exception {
    Map<String, String> env = supply(web);
    web.renew();
    String everywhere = Files.readString(folder.resolve("c.pem"));
    Path phone = Files.createTempDirectory(folder, "phone");
    Files.writeString(
        phone.resolve("c.pem"), node.equals(INSIDE) ? Pem.write(List.of(root.root())) : everywhere);
    Files.writeString(
        folder.resolve("app.pem"), everywhere + new String(files.get("cloudy-ca.crt"), UTF_8));
    String url = env.get("CLOUDY_URL");
    try (Tunnel tunnel = new Tunnel(bed.secure)) {
      String text =
          OpenIdIT.APACHE
              .formatted(
                  folder,
                  port,
                  env.get(StackHooks.ISSUER) + "/",
                  env.get("CLOUDY_OIDC_SECRET"),
                  url + "/callback",
                  tunnel.port())
              .replace("ClientID notes", "ClientID app-pad")
              .replace("/c.pem", "/app.pem");
      Process apache = OpenIdIT.apache(bed, folder, port, text);
      try {
        Visit maria = new Visit(bed, phone, "maria");
        assertThat(maria.logInAt(node, maria.open(url + "/copyright"), "maria", "a good one"))
            .as(Files.readString(folder.resolve("apache.log")))
            .contains("Upstream-Name");
        String info = maria.once(url + "/callback?info=json");
        JsonNode json = Bed.JSON.readTree(info.substring(info.indexOf('{')));
        assertThat(json.at("/userinfo/email")).isEqualTo(json.at("/id_token/email"));
        assertThat(maria.open(url + "/callback?logout=" + url + "/copyright"))
            .contains("type=\"password\"");
        return Stream.of("iss", "sub", "email")
            .map(it -> json.path("id_token").path(it).asText())
            .collect(Collectors.joining(" "));
      } finally {
        apache.destroy();
        apache.waitFor();
      }
    }
  }
}
