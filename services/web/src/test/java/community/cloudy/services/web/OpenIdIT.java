package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.web.login.Opaque;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apps that ask who people are: Apache's mod_auth_openidc, and what nobody may ask. */
@Timeout(180)
@TestInstance(Lifecycle.PER_CLASS)
final class OpenIdIT {
  static final Path MODULE = Path.of("/usr/lib/apache2/modules/mod_auth_openidc.so");
  private static final String OPENID = "/.cloudy/openid/";
  private static final String VERIFIER = "v".repeat(43);
  static final String APACHE =
      """
      ServerRoot "%1$s"
      ServerName notes
      DefaultRuntimeDir "%1$s"
      PidFile "%1$s/apache.pid"
      ErrorLog "%1$s/apache.log"
      Listen 127.0.0.1:%2$d
      User www-data
      Group www-data
      LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
      LoadModule authn_core_module /usr/lib/apache2/modules/mod_authn_core.so
      LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
      LoadModule authz_user_module /usr/lib/apache2/modules/mod_authz_user.so
      LoadModule auth_openidc_module /usr/lib/apache2/modules/mod_auth_openidc.so
      DocumentRoot /usr/share/doc/libapache2-mod-auth-openidc
      OIDCProviderMetadataURL %3$s.well-known/openid-configuration
      OIDCClientID notes
      OIDCClientSecret %4$s
      OIDCRedirectURI %5$s
      OIDCCryptoPassphrase some-words-of-the-test
      OIDCXForwardedHeaders X-Forwarded-Host X-Forwarded-Proto
      OIDCScope "openid profile email"
      OIDCPKCEMethod S256
      OIDCInfoHook access_token id_token userinfo
      OIDCOutgoingProxy 127.0.0.1:%6$d
      OIDCCABundlePath "%1$s/c.pem"
      <Location />
        AuthType openid-connect
        Require valid-user
      </Location>
      """;

  @TempDir private static Path temp;
  private Path folder;
  private Bed bed;
  private WebInstance web;
  private Visit maria;
  private String secret;
  private int apache;

  /** Whether the next test can have the same door: one that changes it says no. */
  private boolean reusable;

  @BeforeEach
  void beginsWithoutCookies() throws Exception {
    if (!reusable) {
      closes();
      folder = Files.createTempDirectory(temp, "door");
      registersAnApp();
      reusable = true;
    }
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.cookies")) {
      for (Path jar : jars) {
        Files.delete(jar);
      }
    }
  }

  private void registersAnApp() throws Exception {
    assumeTrue(Bed.isInstalled(), "needs caddy");
    bed = new Bed("attic", folder, new TestCatalogue());
    bed.context.people().add("maria", "a good one", Set.of("operator"));
    bed.context.people().add("joan", "another one", Set.of("viewer"));
    apache = Ports.free();
    ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", apache, "");
    bed.catalogue.set(
        List.of(
            bed.announced("photos", "photo-site", ""),
            Bed.service("attic", "notes", "notes-site", at, Map.of(), Trust.OWN)));
    String rules = ", 'allow': {'photos': {'logins': ['maria']}}";
    web = bed.start(Visit.settings(folder) + rules);
    Bed.well(web);
    maria = new Visit(bed, folder, "maria");
    secret = register("notes", maria.url("notes", "/callback"), false);
  }

  @AfterAll
  void closes() {
    if (bed != null) {
      bed.close();
    }
  }

  private String register(String name, String redirect, boolean open) {
    ObjectNode body = Bed.JSON.createObjectNode().put("name", name).put("open", open);
    body.putArray("redirects").add(redirect);
    return Bed.call(web, "POST", "/clients", body).path("secret").asText();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String value(String name, String json) {
    return Visit.found(Pattern.compile('"' + name + "\": ?\"([^\"]*)\""), json);
  }

  private Process apache(Tunnel tunnel) throws Exception {
    // Apache reads the certificate as another user.
    for (Path each : List.of(temp, folder)) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    String text =
        APACHE.formatted(
            folder,
            apache,
            maria.url("", OPENID),
            secret,
            maria.url("notes", "/callback"),
            tunnel.port());
    return apache(bed, folder, apache, text);
  }

  static Process apache(Bed bed, Path folder, int port, String text) throws Exception {
    Path conf = Files.writeString(folder.resolve("apache.conf"), text);
    Process process =
        new ProcessBuilder("/usr/sbin/apache2", "-f", conf.toString(), "-DFOREGROUND")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("apache.out").toFile())
            .start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> bed.curl("-i", "http://127.0.0.1:" + port + "/").contains("HTTP/1.1"));
    return process;
  }

  @Test
  void apacheLogsInRefreshesFollowsNewKeysAndLogsOut() throws Exception {
    assumeTrue(Files.exists(MODULE), "needs libapache2-mod-auth-openidc");
    try (Tunnel tunnel = new Tunnel(bed.secure)) {
      Process process = apache(tunnel);
      try {
        String notes = maria.url("notes", "/copyright");
        String in = maria.logIn(maria.open(notes), "maria", "a good one");
        assertThat(in).as(Files.readString(folder.resolve("apache.log"))).contains("Upstream-Name");
        String info = maria.once(maria.url("notes", "/callback?info=json"));
        assertThat(info)
            .contains("\"sub\": \"maria\"", "cloudy-operator", "maria@cloud.example.org");

        String first = value("access_token", info);
        String again = "/callback?refresh=" + encoded(notes) + "&access_token=" + encoded(first);
        assertThat(maria.open(maria.url("notes", again))).contains("Upstream-Name");
        info = maria.once(maria.url("notes", "/callback?info=json"));
        assertThat(value("access_token", info)).isNotEmpty().isNotEqualTo(first);

        Bed.call(web, "POST", "/clients/key", Bed.JSON.createObjectNode());
        Visit joan = new Visit(bed, folder, "joan");
        assertThat(joan.logIn(joan.open(notes), "joan", "another one")).contains("Upstream-Name");

        assertThat(maria.open(maria.url("photos", "/"))).contains("Path: /");
        String out = maria.open(maria.url("notes", "/callback?logout=" + encoded(notes)));
        assertThat(out).contains("type=\"password\"").doesNotContain("Upstream-Name");
        assertThat(maria.once(maria.url("photos", "/"))).contains(" 303 ");
      } finally {
        process.destroy();
        process.waitFor();
      }
    }
  }

  private String question(String client, String site, String more) {
    return maria.url(
            "", OPENID + "authorize?response_type=code&scope=openid+profile&state=s&client_id=")
        + client
        + "&redirect_uri="
        + encoded(maria.url(site, "/callback"))
        + more;
  }

  private String proven() {
    return "&code_challenge_method=S256&code_challenge=" + Opaque.hash(VERIFIER);
  }

  private String code() throws Exception {
    String to = Visit.header("Location", maria.once(question("notes", "notes", proven())));
    return Visit.found(Pattern.compile("[?&]code=([^&]+)"), to);
  }

  private String token(String password, String... fields) throws Exception {
    String[] arguments = new String[fields.length * 2 + 3];
    arguments[0] = "-u";
    arguments[1] = "notes:" + password;
    for (int i = 0; i < fields.length; i++) {
      arguments[2 + 2 * i] = "-d";
      arguments[3 + 2 * i] = fields[i];
    }
    arguments[arguments.length - 1] = "-s";
    return new Visit(bed, folder, "app").once(maria.url("", OPENID + "token"), arguments);
  }

  private String traded(String code, String verifier) throws Exception {
    return token(
        secret,
        "grant_type=authorization_code",
        "code=" + code,
        "code_verifier=" + verifier,
        "redirect_uri=" + encoded(maria.url("notes", "/callback")));
  }

  private void marias() throws Exception {
    String page = maria.open(maria.url("", "/.cloudy/login?to=/.cloudy/style.css"));
    assertThat(maria.logIn(page, "maria", "a good one")).contains("color-scheme");
  }

  @Test
  void aTenantIsNotSignedInToAnAppWithoutARule() throws Exception {
    bed.context.people().add("pau", "a third one", Set.of("tenant"));
    Visit pau = new Visit(bed, folder, "pau");
    pau.logIn(pau.open(pau.url("", "/.cloudy/login?to=/.cloudy/style.css")), "pau", "a third one");

    assertThat(Visit.header("Location", pau.once(question("notes", "notes", proven()))))
        .contains("error=access_denied");
  }

  @Test
  void aCodeThatIsShownTwiceEndsAllThatCameOfItAndALostAnswerNothing() throws Exception {
    marias();
    String code = code();
    String first = traded(code, VERIFIER);
    assertThat(first).contains(" 200 ", "\"id_token\"");
    assertThat(userinfo(first)).contains("\"sub\":\"maria\"");
    assertThat(traded(code, VERIFIER)).contains("invalid_grant");
    assertThat(userinfo(first)).contains(" 401 ");

    String begun = traded(code(), VERIFIER);
    String old = "refresh_token=" + value("refresh_token", begun);
    String next = token(secret, "grant_type=refresh_token", old);
    assertThat(userinfo(next)).contains("\"sub\":\"maria\"");
    String again = token(secret, "grant_type=refresh_token", old);
    assertThat(value("access_token", again)).isEqualTo(value("access_token", next));
    String newer = "refresh_token=" + value("refresh_token", next);
    assertThat(token(secret, "grant_type=refresh_token", newer)).contains(" 200 ");

    String last = traded(code(), VERIFIER);
    bed.context.people().leave(maria.cookie("__Host-cloudy"));
    assertThat(userinfo(last)).contains(" 401 ");
  }

  private String userinfo(String tokens) throws Exception {
    return new Visit(bed, folder, "app")
        .once(
            maria.url("", OPENID + "userinfo"),
            "-H",
            "Authorization: Bearer " + value("access_token", tokens));
  }

  @Test
  void whoLogsInAgainStaysInAllAppsAndAnotherDoesNot() throws Exception {
    marias();
    String tokens = traded(code(), VERIFIER);
    String again = maria.url("", "/.cloudy/login?again=yes");
    maria.logIn(maria.open(again), "maria", "a good one");
    assertThat(userinfo(tokens)).contains("\"sub\":\"maria\"");
    maria.logIn(maria.open(again), "joan", "another one");
    assertThat(userinfo(tokens)).contains(" 401 ");
  }

  @Test
  void anAppGetsItsAnswerAsAFormIfItWantsThat() throws Exception {
    marias();
    String form =
        maria.once(
            question("notes", "notes", proven() + "&response_mode=form_post")
                .replace("state=s", "state=%3C%22"));
    assertThat(form)
        .contains(" 200 ", "action=\"" + maria.url("notes", "/callback") + "\"")
        .contains("name=\"state\" value=\"&lt;&quot;\"")
        .doesNotContain("Location:");
    String script = Visit.found(Pattern.compile("<script>(.*)</script>"), form);
    String hash =
        Base64.getEncoder()
            .encodeToString(
                MessageDigest.getInstance("SHA-256")
                    .digest(script.getBytes(StandardCharsets.UTF_8)));
    assertThat(Visit.header("Content-Security-Policy", form)).contains("'sha256-" + hash + "'");
    String code = Visit.found(Pattern.compile("name=\"code\" value=\"([^\"]+)\""), form);
    assertThat(traded(code, VERIFIER)).contains(" 200 ", "\"id_token\"");
  }

  @Test
  void onlyAnAddressThatTheNodeMadeCountsAsVerified() throws Exception {
    bed.context.people().add("pau@example.org", "a third one", Set.of());
    marias();
    String question = question("notes", "notes", proven()).replace("+profile", "+email");
    String ofMaria = Visit.header("Location", maria.once(question));
    Visit pau = new Visit(bed, folder, "pau");
    String ofPau = pau.logIn(pau.open(question), "pau@example.org", "a third one");
    assertThat(userinfo(traded(codeIn(ofMaria), VERIFIER))).contains("\"email_verified\":true");
    assertThat(userinfo(traded(codeIn(ofPau), VERIFIER)))
        .contains("\"email\":\"pau@example.org\"")
        .doesNotContain("email_verified");
  }

  private static String codeIn(String text) {
    return Visit.found(Pattern.compile("[?&]code=([^&\\s]+)"), text);
  }

  @Test
  void anAppOfThisNodeMayAskForAsLongAsItRuns() throws Exception {
    ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", apache, "");
    ServiceSpec spec =
        ServiceSpec.of("container-pad-web", "pad", "Pad", "", List.of(at), new TreeMap<>());
    bed.context.containerServices(
        List.of(
            new ContainerService(
                "pad", spec, false, Optional.empty(), new TreeMap<>(), Optional.of("/callback"))));
    FrontDoor.Login given = web.login("pad").orElseThrow();
    assertThat(given.url()).isEqualTo(maria.url("pad", "/"));
    assertThat(given.root()).isEmpty();
    marias();
    String question = question(given.client(), "pad", "");
    await().atMost(Duration.ofMinutes(1)).until(() -> maria.once(question).contains("code="));
    String code =
        Visit.found(
            Pattern.compile("[?&]code=([^&]+)"), Visit.header("Location", maria.once(question)));
    String back = "redirect_uri=" + encoded(maria.url("pad", "/callback"));
    assertThat(
            new Visit(bed, folder, "app")
                .once(
                    given.issuer() + "/token",
                    "-u",
                    given.client() + ":" + given.secret(),
                    "-d",
                    "grant_type=authorization_code&code=" + code + "&" + back))
        .contains(" 200 ", "\"id_token\"");
    assertThat(maria.once(question(given.client(), "photos", ""))).contains(" 400 ");
    assertThat(web.login("pad")).contains(given);

    bed.context.containerServices(List.of());
    await().atMost(Duration.ofMinutes(1)).until(() -> maria.once(question).contains(" 400 "));
  }

  @Test
  void nobodyElseGetsACodeOrTradesIt() throws Exception {
    assertThat(maria.once(question("notes", "notes", proven() + "&prompt=none")))
        .contains("error=login_required", "state=s");
    marias();
    assertThat(traded(code(), "w".repeat(43))).contains("invalid_grant");
    assertThat(traded(code(), "")).contains("invalid_grant");
    assertThat(token("wrong", "grant_type=authorization_code", "code=" + code()))
        .contains(" 401 ", "invalid_client");
    for (String stranger :
        List.of(
            question("notes", "evil", proven()),
            question("nobody", "notes", proven()),
            question("notes", "notes", "&redirect_uri=https://evil.example/" + proven()))) {
      assertThat(maria.once(stranger))
          .contains(" 400 ", "not known here")
          .doesNotContain("Location:");
    }
    register("phone", maria.url("notes", "/callback"), true);
    assertThat(maria.once(question("phone", "notes", ""))).contains("error=invalid_request");
    assertThat(
            maria.once(question("notes", "notes", "&code_challenge=a&code_challenge_method=plain")))
        .contains("error=invalid_request");

    register("photos", maria.url("photos", "/callback"), false);
    assertThat(maria.once(question("photos", "photos", proven()))).contains("code=");
    Visit joan = new Visit(bed, folder, "joan");
    String page = joan.open(question("photos", "photos", proven()));
    assertThat(joan.logIn(page, "joan", "another one")).contains("error=access_denied");
  }

  @Test
  void tokensEndWhenTheirOwnerIsTakenOffTheSitesList() throws Exception {
    reusable = false;
    String settings = Visit.settings(folder);
    web.reload(bed.settings(settings + ", 'allow': {'notes': {'logins': ['maria', 'joan']}}"));
    marias();
    String tokens = traded(code(), VERIFIER);
    String bearer = "Authorization: Bearer " + value("access_token", tokens);
    String userinfo = maria.url("", OPENID + "userinfo");
    assertThat(maria.once(userinfo, "-H", bearer)).contains("\"sub\":\"maria\"");

    web.reload(bed.settings(settings + ", 'allow': {'notes': {'logins': ['joan']}}"));

    assertThat(maria.once(userinfo, "-H", bearer)).contains("invalid_token");
    assertThat(
            token(
                secret,
                "grant_type=refresh_token",
                "refresh_token=" + value("refresh_token", tokens)))
        .contains("invalid_grant");
  }

  /** Asks as an app on somebody's device does, which comes back to {@code redirect}. */
  private String device(String client, String redirect) throws Exception {
    return maria.once(
        maria.url("", OPENID + "authorize?response_type=code&scope=openid&client_id=")
            + client
            + "&redirect_uri="
            + encoded(redirect)
            + proven());
  }

  @Test
  void anAppOnADeviceListensAtAnyPortOfIt() throws Exception {
    register("desk", "http://127.0.0.1/back?a=b", true);
    register("six", "http://[::1]:8000/back", true);
    register("kept", "http://127.0.0.1/back", false);
    marias();

    String back = "http://127.0.0.1:50123/back?a=b";
    String code =
        Visit.found(
            Pattern.compile("[?&]code=([^&]+)"), Visit.header("Location", device("desk", back)));
    assertThat(
            new Visit(bed, folder, "app")
                .once(
                    maria.url("", OPENID + "token"),
                    "-d",
                    "grant_type=authorization_code&client_id=desk&code=" + code,
                    "-d",
                    "code_verifier=" + VERIFIER + "&redirect_uri=" + encoded(back)))
        .contains(" 200 ", "\"id_token\"");
    assertThat(device("six", "http://[::1]:50123/back")).contains("Location: http://[::1]:50123/");

    for (String other :
        List.of(
            "http://127.0.0.1:50123/other",
            "http://127.0.0.1:50123@evil.example/back?a=b",
            "http://127.0.0.1.evil.example:50123/back?a=b",
            "http://localhost:50123/back?a=b",
            "https://127.0.0.1:50123/back?a=b")) {
      assertThat(device("desk", other)).as(other).contains(" 400 ").doesNotContain("Location:");
    }
    assertThat(device("kept", "http://127.0.0.1:50123/back")).contains(" 400 ");

    String out = "logout?client_id=desk&post_logout_redirect_uri=";
    assertThat(
            new Visit(bed, folder, "nobody")
                .once(maria.url("", OPENID + out + encoded("http://127.0.0.1:50124/bye"))))
        .contains("Location: http://127.0.0.1:50124/bye");
  }

  @Test
  void anAppInABrowserReadsWhatItNeedsAndNothingByCookie() throws Exception {
    String[] from = {"-H", "Origin: https://app.example"};
    for (String path : List.of(".well-known/openid-configuration", "keys", "token", "userinfo")) {
      String first =
          maria.once(
              maria.url("", OPENID + path),
              "-X",
              "OPTIONS",
              "-H",
              "Origin: https://app.example",
              "-H",
              "Access-Control-Request-Method: POST",
              "-H",
              "Access-Control-Request-Headers: authorization,content-type");
      assertThat(first).as(path).contains(" 204 ");
      assertThat(Visit.header("Access-Control-Allow-Methods", first)).contains("GET", "POST");
      assertThat(Visit.header("Access-Control-Allow-Headers", first))
          .contains("Authorization", "Content-Type");
      for (String answer : List.of(first, maria.once(maria.url("", OPENID + path), from))) {
        assertThat(Visit.header("Access-Control-Allow-Origin", answer)).as(path).isEqualTo("*");
        assertThat(answer).doesNotContainIgnoringCase("Access-Control-Allow-Credentials");
      }
    }
    marias();
    assertThat(maria.once(maria.url("", OPENID + "userinfo"), from)).contains(" 401 ");
    for (String own :
        List.of(question("notes", "notes", proven()), maria.url("", OPENID + "logout"))) {
      assertThat(maria.once(own, from)).doesNotContainIgnoringCase("Access-Control-Allow-Origin");
    }
  }

  @Test
  void aFormOfAnotherSiteEndsTheSession() throws Exception {
    marias();
    String hint = value("id_token", traded(code(), VERIFIER));
    String[] form = {
      "-d",
      "id_token_hint=" + hint,
      "-d",
      "state=x+y",
      "-d",
      "post_logout_redirect_uri=" + encoded(maria.url("notes", "/bye"))
    };
    // Browsers send no cookie with it, for that is SameSite=Lax.
    String led = new Visit(bed, folder, "form").once(maria.url("", OPENID + "logout"), form);
    assertThat(led).contains(" 303 ").doesNotContain("Set-Cookie");

    String out = maria.once(maria.url("", Visit.header("Location", led)));

    assertThat(Visit.header("Location", out)).isEqualTo(maria.url("notes", "/bye?state=x+y"));
    assertThat(maria.once(question("notes", "notes", proven() + "&prompt=none")))
        .contains("error=login_required");
  }
}
