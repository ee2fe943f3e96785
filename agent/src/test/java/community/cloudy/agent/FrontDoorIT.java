package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two nodes with a front door each: on the mill an admin signs, and a browser there that trusts the
 * community's root opens an app of the attic.
 */
@Timeout(600)
@Tag("bind")
@Tag("web")
final class FrontDoorIT {
  private static final Duration SOON = Duration.ofSeconds(90);
  private static final String SHOP = "website-shop.attic.cloudy.internal";

  @TempDir private Path folder;
  private Path mill;
  private Path attic;
  private int millPort;
  private int atticPort;
  private int dns;

  @BeforeEach
  void prepare() throws Exception {
    for (String program :
        List.of(
            "/usr/bin/caddy",
            "/usr/sbin/named",
            "/usr/bin/certutil",
            Firefox.PROGRAM,
            "/usr/bin/chromium-headless-shell")) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    mill = Files.createDirectory(folder.resolve("mill"));
    attic = Files.createDirectory(folder.resolve("attic"));
    for (Path each : List.of(folder, mill, attic)) {
      // Caddy and named run as users of their own.
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    millPort = Ports.free();
    atticPort = Ports.free();
    dns = Ports.free();
  }

  @AfterEach
  void endServices() throws Exception {
    RunningAgent.endServices(mill);
    RunningAgent.endServices(attic);
  }

  private static String door(int port) throws Exception {
    return "web: {enabled: true, https_port: %d, http_port: %d}".formatted(port, Ports.free());
  }

  private String said(String command) throws Exception {
    return new Bash(folder).said(command);
  }

  private String curl(String arguments) throws Exception {
    return said(
        "curl -sS --cacert root.pem --resolve '*:" + atticPort + ":127.0.0.1' " + arguments);
  }

  /** Makes a root, has both nodes signed, and waits until the community can open the app. */
  private void sign(RunningAgent one, RunningAgent two) throws Exception {
    Path passphrase = Files.writeString(folder.resolve("passphrase"), "bread and honey\n");
    String root = folder.resolve("root.p12").toString();
    String file = "--password-file=" + passphrase;
    assertThat(one.run("web", "root", "create", root, file).exit()).isZero();
    await().atMost(SOON).until(() -> one.run("web", "requests").output().contains("attic"));
    assertThat(one.run("web", "sign", "attic", "mill", "--root", root, file).output())
        .contains(
            "Signed the certificate of attic.cloudy.internal, valid until",
            "Signed the certificate of mill.cloudy.internal, valid until");
    await().atMost(SOON).until(() -> two.run("doctor").output().contains("reverse-proxy root="));
    assertThat(two.run("web", "sites").output()).doesNotContain("https:");
    String confirmed = two.run("doctor").output().replaceAll("(?s).*(root=[0-9A-F:]{95}).*", "$1");
    assertThat(two.run("module", "config", "reverse-proxy", confirmed).exit()).isZero();
    String url = "https://" + SHOP + ":" + atticPort + "/";
    await().atMost(SOON).until(() -> one.run("web", "sites", "--all").output().contains(url));
    said("openssl pkcs12 -in root.p12 -passin file:passphrase -nokeys -cacerts -out all.pem");
    said("openssl pkcs12 -in root.p12 -passin file:passphrase -nocerts -nodes -out key.pem");
    said("openssl pkcs12 -in root.p12 -passin file:passphrase -nokeys -clcerts -out authority.pem");
    said("openssl x509 -in all.pem -out root.pem");
  }

  @Test
  void anAppOfAnotherNodeIsOpenedByNameWithAPadlock() throws Exception {
    int gossip = Ports.free();
    String join = ", profile: local, join: ['127.0.0.1:" + gossip + "']";
    String bind =
        "bind: {enabled: true, recursion: false, port: %d, control_port: %d, statistics_port: %d}"
            .formatted(dns, Ports.free(), Ports.free());
    String one = "services:\n  " + door(millPort) + "\n  " + bind;
    String other = "services:\n  " + door(atticPort);
    try (WebApp app = new WebApp();
        RunningAgent admin = RunningAgent.embedded("mill", gossip, mill, ", profile: local", one);
        RunningAgent node = RunningAgent.start("attic", Ports.free(), attic, join, other)) {
      announce(node, "Shop", app.port());
      announce(node, "Talk", app.talkPort());
      sign(admin, node);
      assertThat(said("dig +short -p " + dns + " @127.0.0.1 any.attic.cloudy.internal"))
          .isEqualTo("127.0.0.1");

      comeForTheFirstTime(node);
      browse();
      passWhatIsLargeOrSlow(app);
      loseNothingWhileThingsChange(node, app);

      MetricsReferenceIT.explains(node, "web");
      node.kill();
      assertThat(curl("https://" + SHOP + ":" + atticPort + "/")).contains("Bread");
      admin.run("module", "disable", "web");
      admin.run("module", "disable", "bind");
    }
  }

  private static void announce(RunningAgent node, String name, int port) throws Exception {
    String at = "--port=" + port;
    assertThat(node.run("announce", "--type", "website", "--name", name, at).exit()).isZero();
  }

  /** A phone that lacks the root opens the app's name, and one that has it. */
  private void comeForTheFirstTime(RunningAgent node) throws Exception {
    String config = node.run("module", "config", "web", "-o", "json").output();
    int port = Json.read(config.getBytes(StandardCharsets.UTF_8)).path("http_port").asInt();
    String plain = "http://" + SHOP + ":" + port + "/?page=2#bread";
    String secure = "https://" + SHOP + ":" + atticPort + "/?page=2#bread";
    Path phone = Files.createDirectories(folder.resolve("phone/.pki/nssdb")).resolveSibling("..");
    said("certutil -d sql:phone/.pki/nssdb -N --empty-password");
    try (Chromium browser = Chromium.start(phone.toRealPath(), "MAP * 127.0.0.1")) {
      browser.pretend("Mozilla/5.0 (Linux; Android 14) Chrome/120 Mobile", "ca");
      browser.open("http://attic.cloudy.internal:" + port + "/");
      await()
          .atMost(SOON)
          .until(() -> browser.run("!document.querySelector('a[href^=https]')").asBoolean());
      browser.open(plain);
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(browser.run("document.body.innerText").asText())
                      .contains("encara no coneix el certificat", "certificat de CA")
                      .doesNotContain("Safari", "Windows"));
      String root = browser.run("document.querySelector('a[href$=crt]').href").asText();
      said("curl -sS --resolve '*:" + port + ":127.0.0.1' -o fetched.crt " + root);

      said("certutil -d sql:phone/.pki/nssdb -A -t C,, -n valley -i fetched.crt");
    }
    SafeFile.deleteTree(phone.toRealPath().resolve("chromium"));
    // On Linux a browser reads its list of roots when it starts.
    try (Chromium browser = Chromium.start(phone.toRealPath(), "MAP * 127.0.0.1")) {
      browser.open(plain, secure);
      assertThat(browser.run("isSecureContext && document.title").asText()).isEqualTo("The shop");
    }
    assertThat(
            said(
                "curl -sS --resolve '*:%d:127.0.0.1' -w '%%{redirect_url}' '%s'"
                    .formatted(port, plain)))
        .startsWith("https://" + SHOP);
    comeWithFirefox(plain, secure);
  }

  private void comeWithFirefox(String plain, String secure) throws Exception {
    try (Firefox browser = new Firefox(Files.createDirectory(folder.resolve("firefox")))) {
      browser.open(plain);
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(browser.run("document.body.innerText"))
                      .contains("Firefox")
                      .doesNotContain("Safari"));
      // certutil writes the certificate and then its trust. A Firefox that looks between the two
      // never trusts it, so the page's next request waits.
      browser.run(
          "const real = fetch; fetch = (...it) => new Promise(done => { fetch = real;"
              + " window.goOn = () => done(real(...it)); })");
      await().atMost(SOON).until(() -> browser.run("typeof goOn").equals("function"));
      assertThat(said("certutil -d sql:firefox -A -t C,, -n valley -i fetched.crt")).isEmpty();
      browser.run("goOn()");
      await("the page goes on by itself")
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(browser.run("isSecureContext && location.href + document.title"))
                      .isEqualTo(secure + "The shop"));
    }
  }

  private void browse() throws Exception {
    Path home = Files.createDirectories(folder.resolve("home/.pki/nssdb")).resolveSibling("..");
    said("certutil -d sql:home/.pki/nssdb -N --empty-password");
    said("certutil -d sql:home/.pki/nssdb -A -t C,, -n valley -i root.pem");
    try (Chromium browser = Chromium.start(home.toRealPath(), "MAP * 127.0.0.1")) {
      browser.open("https://" + SHOP + ":" + atticPort + "/");
      assertThat(browser.run("isSecureContext && document.title").asText()).isEqualTo("The shop");
      String talk = "wss://website-talk.attic.cloudy.internal:" + atticPort + "/";
      String script =
          "new Promise((done, failed) => { const talk = new WebSocket('%s'); talk.onerror = failed;"
              + " talk.onopen = () => talk.send('hello'); talk.onmessage = m => done(m.data); })";
      assertThat(browser.run(script.formatted(talk)).asText()).isEqualTo("hello");

      String own = "mill/state/services/web/own/";
      assertThat(opens(browser, "any.mill.cloudy.internal", own + "chain.pem", own + "key.pem"))
          .isTrue();
      assertThat(opens(browser, SHOP, own + "chain.pem", own + "key.pem")).isFalse();
      assertThat(opens(browser, "bank.example", "authority.pem", "key.pem")).isFalse();
    }
  }

  /** Shows the browser a site with a certificate that was issued by whoever has {@code key}. */
  private boolean opens(Chromium browser, String host, String issuer, String key) throws Exception {
    int port = Ports.free();
    Files.writeString(folder.resolve("forged.ext"), "subjectAltName=DNS:" + host + "\n");
    said("openssl ecparam -name prime256v1 -genkey -noout -out forged.key");
    said("openssl req -new -key forged.key -subj /CN=forged -out forged.csr");
    String signed = "openssl x509 -req -in forged.csr -CA %s -CAkey %s -CAcreateserial -days 90";
    assertThat(said(signed.formatted(issuer, key) + " -extfile forged.ext -out forged.pem"))
        .contains("signature ok");
    String serve =
        "exec openssl s_server -www -accept 127.0.0.1:%d -cert forged.pem -key forged.key";
    Process server =
        new ProcessBuilder("bash", "-c", serve.formatted(port) + " -cert_chain " + issuer)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("forged.log").toFile())
            .start();
    try {
      String url = "https://" + host + ":" + port + "/";
      String answer = "curl -sk --resolve '*:" + port + ":127.0.0.1' " + url;
      await().atMost(SOON).until(() -> said(answer).contains("s_server"));
      String refusal = browser.refusal(url);
      assertThat(refusal).isIn("", "net::ERR_CERT_INVALID", "net::ERR_CERT_AUTHORITY_INVALID");
      return refusal.isEmpty();
    } finally {
      server.destroy();
      server.waitFor();
    }
  }

  private void passWhatIsLargeOrSlow(WebApp app) throws Exception {
    String url = "https://" + SHOP + ":" + atticPort;
    long size = 200L << 20;
    assertThat(said("head -c " + size + " /dev/zero > large")).isEmpty();
    assertThat(curl("-T large " + url + "/upload")).isEqualTo(String.valueOf(size));

    Process slow =
        new ProcessBuilder(
                "curl",
                "-sSN",
                "--cacert",
                "root.pem",
                "--resolve",
                "*:" + atticPort + ":127.0.0.1",
                url + "/stream")
            .directory(folder.toFile())
            .start();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(slow.getInputStream(), StandardCharsets.UTF_8))) {
      assertThat(lines.readLine()).as("before the answer's end").isEqualTo("first");
      app.more.countDown();
      assertThat(lines.readLine()).isEqualTo("second");
    }
  }

  private void loseNothingWhileThingsChange(RunningAgent node, WebApp app) throws Exception {
    AtomicBoolean enough = new AtomicBoolean();
    List<String> wrong = new ArrayList<>();
    CompletableFuture<Integer> asking =
        CompletableFuture.supplyAsync(
            () -> {
              int asked = 0;
              while (!enough.get()) {
                try {
                  String answer = curl("https://" + SHOP + ":" + atticPort + "/");
                  if (!answer.contains("Bread")) {
                    wrong.add(answer);
                  }
                } catch (Exception e) {
                  wrong.add(e.toString());
                }
                asked++;
              }
              return asked;
            });
    for (String name : List.of("Second", "Third", "Fourth")) {
      announce(node, name, app.port());
      String url = "https://" + name.toLowerCase(Locale.ROOT) + ".attic";
      await().atMost(SOON).until(() -> node.run("web", "sites").output().contains(url));
    }
    enough.set(true);
    assertThat(asking.get(60, TimeUnit.SECONDS)).isPositive();
    assertThat(wrong).isEmpty();
  }
}
