package community.cloudy.services.web.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.services.web.certificates.Wanted.Use;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeChainTest {
  private static final String ZONE = "cloudy.internal";
  private static final Instant NOW = Instant.parse("2026-12-20T10:00:00Z");
  private static final Duration YEARS = Duration.ofDays(5 * 365);

  private final CommunityRoot root = CommunityRoot.create(ZONE, "The valley", NOW);
  private final KeyPair keys = Issuer.newKeys();

  private static String said(Path folder, String... command) throws Exception {
    Path output = Files.createTempFile(folder, "said", "");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    process.waitFor();
    return Files.readString(output);
  }

  /** Writes a chain as files and returns what OpenSSL thinks of it for a host. */
  private String judged(Path folder, NodeChain.Site site, X509Certificate anchor, String host)
      throws Exception {
    return judged(folder, site, anchor, host, NOW);
  }

  private String judged(
      Path folder, NodeChain.Site site, X509Certificate anchor, String host, Instant at)
      throws Exception {
    Files.writeString(folder.resolve("root.pem"), Pem.write(List.of(anchor)));
    Files.writeString(folder.resolve("site.pem"), Pem.write(site.chain().subList(0, 1)));
    Files.writeString(
        folder.resolve("between.pem"), Pem.write(site.chain().subList(1, site.chain().size())));
    return said(
        folder,
        "openssl",
        "verify",
        "-x509_strict",
        "-purpose",
        "sslserver",
        "-attime",
        String.valueOf(at.getEpochSecond()),
        "-verify_hostname",
        host,
        "-CAfile",
        "root.pem",
        "-untrusted",
        "between.pem",
        "site.pem");
  }

  @Test
  void aNodeIssuesForItsOwnNamesWhatOpensslTakes(@TempDir Path folder) throws Exception {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    chain.check("attic", ZONE, keys.getPublic());
    NodeChain.Site site = chain.issue(keys.getPrivate(), NOW);
    assertThat(judged(folder, site, root.root(), "photos.attic.cloudy.internal")).contains("OK");
    assertThat(judged(folder, site, root.root(), "attic.cloudy.internal")).contains("OK");
    assertThat(judged(folder, site, root.root(), "photos.mill.cloudy.internal"))
        .contains("hostname mismatch");
  }

  @Test
  void aClockThatIsMonthsWrongTakesASiteOfTheFirstDay(@TempDir Path folder) throws Exception {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    NodeChain.Site site = chain.issue(keys.getPrivate(), NOW);
    for (int days : new int[] {-199, 399}) {
      Instant at = NOW.plus(Duration.ofDays(days));
      assertThat(judged(folder, site, root.root(), "photos.attic.cloudy.internal", at))
          .as("%d days", days)
          .contains("OK");
    }
  }

  @Test
  void noNodeCanIssueForTheNamesOfAnother(@TempDir Path folder) throws Exception {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    for (String host : List.of("mill.cloudy.internal", "bank.example")) {
      KeyPair forged = Issuer.newKeys();
      Wanted wanted =
          new Wanted(host, forged.getPublic(), Use.SITE, host, NOW, NOW.plusSeconds(9999));
      X509Certificate bad =
          new Issuer(chain.certificates().get(0), keys.getPrivate()).issue(wanted);
      NodeChain.Site site =
          new NodeChain.Site(
              List.of(bad, chain.certificates().get(0), chain.certificates().get(1)),
              forged.getPrivate());
      assertThat(judged(folder, site, root.root(), host)).contains("permitted subtree violation");
    }
  }

  @Test
  void aNodeCannotMakeAnotherAuthority(@TempDir Path folder) throws Exception {
    var chain = root.sign("attic", keys.getPublic(), NOW, YEARS).certificates();
    String host = "a.attic." + ZONE;
    KeyPair lower = Issuer.newKeys();
    X509Certificate authority =
        new Issuer(chain.get(0), keys.getPrivate())
            .issue(new Wanted("Lower", lower.getPublic(), Use.NODE, host, NOW, NOW.plus(YEARS)));
    X509Certificate leaf =
        new Issuer(authority, lower.getPrivate())
            .issue(new Wanted(host, keys.getPublic(), Use.SITE, host, NOW, NOW.plus(YEARS)));
    var site =
        new NodeChain.Site(List.of(leaf, authority, chain.get(0), chain.get(1)), keys.getPrivate());

    assertThat(judged(folder, site, root.root(), host)).contains("path length constraint exceeded");
  }

  @Test
  void publicDomainsAreExcludedExceptForTheZonesOwn(@TempDir Path folder) throws Exception {
    NodeChain chain =
        CommunityRoot.create("valley.cat", "The valley", NOW, true)
            .sign("attic", keys.getPublic(), NOW, YEARS);
    chain.check("attic", "valley.cat", keys.getPublic());
    Files.writeString(folder.resolve("ca.pem"), Pem.write(chain.certificates().subList(1, 2)));

    assertThat(said(folder, "openssl", "x509", "-in", "ca.pem", "-noout", "-text"))
        .containsSubsequence("Excluded:", "DNS:com\n", "DNS:es\n")
        .doesNotContain("DNS:cat\n");
    assertThat(
            judged(folder, chain.issue(keys.getPrivate(), NOW), chain.root(), "attic.valley.cat"))
        .contains("OK");
  }

  @Test
  void takesNoChainOfAnotherNodeOrZoneOrOfARootWithoutLimits() {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    assertThatThrownBy(() -> chain.check("mill", ZONE, keys.getPublic()))
        .hasMessageContaining("not for the names below mill.cloudy.internal");
    assertThatThrownBy(() -> chain.check("attic", ZONE, Issuer.newKeys().getPublic()))
        .hasMessageContaining("another key");
    CommunityRoot wide = CommunityRoot.create("internal", "All", NOW);
    NodeChain mixed =
        new NodeChain(
            List.of(chain.certificates().get(0), wide.chain().get(0), wide.chain().get(1)));
    assertThatThrownBy(() -> mixed.check("attic", ZONE, keys.getPublic()))
        .hasMessageContaining("not limited to cloudy.internal");
    CommunityRoot other = CommunityRoot.create(ZONE, "The valley", NOW);
    NodeChain stolen =
        new NodeChain(
            List.of(chain.certificates().get(0), other.chain().get(0), other.chain().get(1)));
    assertThatThrownBy(() -> stolen.check("attic", ZONE, keys.getPublic()))
        .hasMessageContaining("not signed by its root");
  }

  @Test
  void isReadAsItWasWritten() {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    assertThat(NodeChain.of("Of the valley:\r\n" + chain.pem().replace("\n", "\r\n")))
        .isEqualTo(chain);
    Request request = Request.of(Request.pem("attic", keys));
    assertThat(request).isEqualTo(new Request("attic", keys.getPublic()));
    assertThatThrownBy(() -> Request.of(chain.pem())).hasMessageContaining("has 0");
  }

  @Test
  void issuesAgainInTimeAndOnceTheClockIsRight() {
    NodeChain chain = root.sign("attic", keys.getPublic(), NOW, YEARS);
    X509Certificate site = chain.issue(keys.getPrivate(), NOW).chain().get(0);
    assertThat(chain.isDue(site, NOW)).isFalse();
    assertThat(chain.isDue(site, NOW.plus(Duration.ofDays(190)))).isFalse();
    assertThat(chain.isDue(site, NOW.plus(Duration.ofDays(210)))).isTrue();
    Instant ahead = NOW.plus(Duration.ofDays(700));
    assertThat(chain.isDue(chain.issue(keys.getPrivate(), ahead).chain().get(0), NOW)).isTrue();
    Instant last = chain.ends().minus(Duration.ofDays(3));
    assertThat(chain.isDue(chain.issue(keys.getPrivate(), last).chain().get(0), last)).isFalse();
  }

  @Test
  void aRootIsLockedByItsPassphrase(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("root.p12");
    root.save(file, "a long one".toCharArray());
    CommunityRoot again = CommunityRoot.open(file, "a long one".toCharArray());
    assertThat(again.zone()).isEqualTo(ZONE);
    assertThat(again.chain()).isEqualTo(root.chain());
    again.sign("attic", keys.getPublic(), NOW, YEARS).check("attic", ZONE, keys.getPublic());
    assertThatThrownBy(() -> CommunityRoot.open(file, "another".toCharArray()))
        .hasMessageContaining("password");
    assertThatThrownBy(() -> root.save(file, "x".toCharArray())).isInstanceOf(Exception.class);
  }
}
