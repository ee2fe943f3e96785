package community.cloudy.agent;

import static community.cloudy.agent.AppNode.eventually;
import static community.cloudy.agent.AppNode.found;
import static community.cloudy.agent.AppNode.url;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.ShippedApps;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Uses a stack of a bundled app by the app's own protocols. Of an unknown app it only opens the
 * site.
 */
record AppUser(AppNode node, String app, String stack) {
  AppUser of(String other) {
    return new AppUser(node, app, other);
  }

  /** Returns where the port of the app's main service is published now. */
  private String published() throws Exception {
    String service = ShippedApps.all().get(new AppId(app)).app().announces().get(0).service();
    return found(
        "(?m)^(?!2222)\\S+ -> (\\S+)",
        node.engine.docker("port", node.engine.container(stack, service)));
  }

  boolean hasSite() {
    return ShippedApps.all().get(new AppId(app)).app().announces().get(0).path().isPresent();
  }

  String base() throws Exception {
    return Files.exists(node.folder.resolve("root.pem")) ? url(stack) : "http://" + published();
  }

  /** Logs in with the password that the node shows, and saves a word. */
  void write(String word) throws Exception {
    AppNode.Browser browser = node.browser();
    switch (app) {
      case "wordpress" -> {
        String nonce = wordpress(browser);
        assertThat(
                browser.post(
                    base() + "/?rest_route=/wp/v2/posts",
                    "_wpnonce=" + nonce,
                    "status=publish",
                    "title=" + word,
                    "content=<img src='" + base() + "/picture.png'>"))
            .contains("\n201 " + base());
      }
      case "static-site" -> {
        Path page = Files.writeString(node.folder.resolve(stack + word), word);
        rclone("copyto", page.toString(), ":webdav:news/draft");
        assertThat(
                browser.get(
                    base() + "/news/draft",
                    "-XMOVE",
                    "-u",
                    "editor:" + node.password(stack),
                    "-H",
                    "Destination: " + base() + "/news/" + word))
            .contains("\n201 ");
      }
      case "dokuwiki" -> {
        String form =
            browser.post(
                base() + "/doku.php?do=edit&id=" + word, "u=admin", "p=" + node.password(stack));
        browser.post(
            base() + "/doku.php",
            "id=" + word,
            "do[save]=1",
            "wikitext=text",
            "sectok=" + found("name=\"sectok\" value=\"(\\w+)", form));
      }
      case "forgejo" ->
          assertThat(
                  json(
                      "/api/v1/user/repos",
                      "{'name': '" + word + "', 'auto_init': true}",
                      "-u",
                      "forgeadmin:" + node.password(stack)))
              .contains("\"html_url\":\"" + base());
      case "matrix" ->
          assertThat(
                  json(
                      "/_matrix/client/v3/createRoom",
                      "{'name': '" + word + "'}",
                      "-H",
                      matrix("serveradmin", node.password(stack))))
              .contains("room_id");
      case "mosquitto" -> mqtt("pub -r -q 1 -m x -t " + word, "cloudy", node.password(stack));
      default -> {}
    }
  }

  /** Asserts that the app holds exactly these of the words that end in "word". */
  void assertHas(String... words) throws Exception {
    String all =
        switch (app) {
          case "wordpress" -> node.browser().get(base() + "/?rest_route=/wp/v2/posts");
          case "static-site" -> rclone("lsf", "-R", ":webdav:");
          case "dokuwiki" -> node.browser().get(base() + "/doku.php?do=index");
          case "forgejo" -> node.browser().get(base() + "/api/v1/repos/search");
          case "matrix" ->
              node.browser()
                  .get(
                      base() + "/_synapse/admin/v1/rooms",
                      "-H",
                      matrix("serveradmin", node.password(stack)));
          case "mosquitto" -> mqtt("sub -v -W 3 -t '#'", "cloudy", node.password(stack));
          default -> "";
        };
    if (RealAppsIT.PACKAGED.contains(app)) {
      assertThat(
              Pattern.compile("\\b(?!pass)[a-z]+word\\b")
                  .matcher(all)
                  .results()
                  .map(MatchResult::group))
          .as(all)
          .containsOnly(words);
    }
    if (app.equals("wordpress")) {
      assertThat(
              Pattern.compile("http[^'\" ]*picture")
                  .matcher(all.replace("\\", ""))
                  .results()
                  .map(MatchResult::group))
          .containsOnly(base() + "/picture");
    }
    if (hasSite()) {
      assertThat(node.browser().get(base() + "/")).contains("200 " + base());
    }
  }

  /** Does what else people do with this app once it has HTTPS: mail, single sign-on, actions. */
  void useTheRest() throws Exception {
    switch (app) {
      case "wordpress" -> useWordPress();
      case "static-site" -> {
        assertThat(node.browser().get(base() + "/news")).endsWith(base() + "/news/");
        assertThat(node.browser().get(base() + "/index.html", "-XDELETE")).contains("\n401 ");
      }
      case "dokuwiki" -> {
        assertThat(node.browser().get(base() + "/doku.php?do=edit&id=spam"))
            .doesNotContain("do[save]");
        node.browser().post(base() + "/doku.php", "do=resendpwd", "save=1", "login=admin");
        assertMailed("pwauth=");
      }
      case "forgejo" -> useForge();
      case "matrix" -> {
        assertThat(
                node.browser()
                    .loggedIn()
                    .get(
                        base()
                            + "/_matrix/client/v3/login/sso/redirect?redirectUrl="
                            + base()
                            + "/client"))
            .contains("loginToken");
        assertThat(
                json(
                    "/_matrix/client/v3/account/3pid/email/requestToken",
                    "{'client_secret': 'abc', 'email': 'chat@example.org', 'send_attempt': 1}"))
            .contains("sid");
        assertMailed("RCPT TO:<chat@example.org>");
        node.cloudy(
            "app action " + stack + " add-user --set LOGIN=maria --set PASSWORD=her-secret");
        matrix("maria", "her-secret");
      }
      case "mosquitto" -> {
        node.cloudy(
            "app action " + stack + " add-user --set LOGIN=sensor --set PASSWORD=its-secret");
        node.cloudy("stack restart " + stack);
        assertThat(mqtt("pub -m x -t t", "sensor", "its-secret")).isEmpty();
        node.cloudy("app action " + stack + " remove-user --set LOGIN=sensor");
        eventually(
            () ->
                assertThat(mqtt("pub -m x -t t", "sensor", "its-secret"))
                    .containsIgnoringCase("not authori"));
      }
      default -> {}
    }
  }

  private void useWordPress() throws Exception {
    assertThat(node.browser().get(base() + "/wp-admin/install.php")).contains("Already Installed");
    node.browser().post(base() + "/wp-login.php?action=lostpassword", "user_login=admin");
    assertMailed(base() + "/wp-login.php?");
    AppNode.Browser admin = node.browser();
    schedulePost(admin);
    assertThat(admin.get(base() + "/wp-admin/media-new.php")).contains("128 MB");
    assertThat(node.exec(stack, "app", "curl -fsS " + base() + "/wp-login.php"))
        .contains("loginform");
    assertThat(node.exec(stack, "app", "getent hosts other." + AppNode.NAME))
        .contains(node.address());
  }

  /** WordPress schedules only a minute or more ahead. */
  private void schedulePost(AppNode.Browser admin) throws Exception {
    String pages = base() + "/?rest_route=/wp/v2/pages";
    String answer =
        admin.post(
            pages,
            "_wpnonce=" + wordpress(admin),
            "status=future",
            "title=Soon",
            "date_gmt=" + Instant.now().plusSeconds(80).truncatedTo(ChronoUnit.SECONDS));
    assertThat(answer).contains("\"status\":\"future\"");
    // A run of wp-cron.php that began earlier writes its list of events back without this one.
    String forget =
        "require 'wp-load.php'; wp_unschedule_hook('publish_future_post'); echo 'lost';";
    assertThat(node.exec(stack, "app", "cd /var/www/html; php -r \"" + forget + "\""))
        .contains("lost");
  }

  /** Waits for what {@link #useTheRest} left to the app's own scheduler. */
  void awaitScheduled() {
    if (app.equals("wordpress")) {
      eventually(
          () ->
              assertThat(node.browser().get(base() + "/?rest_route=/wp/v2/pages"))
                  .contains("Soon"));
    }
  }

  private void useForge() throws Exception {
    AppNode.Browser person = node.browser().loggedIn();
    person.get(base() + "/user/oauth2/cloudy");
    assertThat(person.get(base() + "/user/settings")).contains("admin@" + AppNode.NAME);
    json(
        "/api/v1/admin/users",
        "{'username': 'maria', 'email': 'forge@example.org', 'password': 'her-secret', 'send_notify': true}",
        "-u",
        "forgeadmin:" + node.password(stack));
    assertMailed("RCPT TO:<forge@example.org>");
    assertThat(node.browser().get(base() + "/api/v1/repos/search"))
        .contains("@" + stack + "." + AppNode.NAME + ":2222/");
    assertThat(
            node.engine.inside(
                "env",
                "GIT_SSL_CAINFO=" + node.folder + "/root.pem",
                "git",
                "-c",
                "http.curloptResolve=*:443:" + node.address(),
                "ls-remote",
                base() + "/forgeadmin/firstword.git"))
        .contains("HEAD");
  }

  /** Looks into Base64 parts too. */
  private void assertMailed(String text) {
    eventually(
        () ->
            assertThat(
                    node.mail()
                        + Pattern.compile("(?m)(^[A-Za-z0-9+/]{72}\r\n){1,50}")
                            .matcher(node.mail())
                            .results()
                            .map(
                                it ->
                                    new String(
                                        Base64.getMimeDecoder().decode(it.group()),
                                        StandardCharsets.UTF_8))
                            .toList())
                .contains(text, "MAIL FROM:<box@example.org>"));
  }

  private String wordpress(AppNode.Browser browser) throws Exception {
    assertThat(browser.post(base() + "/wp-login.php", "log=admin", "pwd=" + node.password(stack)))
        .contains("\n200 " + base() + "/wp-admin/");
    return found("^(\\w+)", browser.get(base() + "/wp-admin/admin-ajax.php?action=rest-nonce"));
  }

  private String json(String path, String body, String... options) throws Exception {
    return node.browser()
        .get(
            base() + path,
            Stream.concat(Stream.of("--json", body.replace('\'', '"')), Stream.of(options))
                .toArray(String[]::new));
  }

  String matrix(String user, String password) throws Exception {
    return "Authorization: Bearer "
        + found(
            "access_token\":\\s*\"(\\w+)",
            json(
                "/_matrix/client/v3/login",
                "{'type': 'm.login.password', 'user': '%s', 'password': '%s'}"
                    .formatted(user, password)));
  }

  private String mqtt(String command, String user, String password) throws Exception {
    return node.exec(
        stack,
        "broker",
        "mosquitto_%s -h %s -u %s -P %s || true"
            .formatted(command, published().replace(":", " -p "), user, password));
  }

  /** With a hosts file of its own: rclone has no option to resolve a name. */
  private String rclone(String... arguments) throws Exception {
    Path hosts =
        Files.writeString(
            node.folder.resolve(stack + ".hosts"),
            node.address() + " " + stack + "." + AppNode.NAME + "\n");
    String script =
        "mount --bind $0 /etc/hosts; SSL_CERT_FILE=%s/root.pem rclone -q --config= --retries=1 --low-level-retries=1 --webdav-url=%s --webdav-user=editor --webdav-pass=$(rclone -q obscure %s) %s";
    return node.engine.inside(
        "unshare",
        "-m",
        "sh",
        "-ec",
        script.formatted(node.folder, base(), node.password(stack), String.join(" ", arguments)),
        hosts.toString());
  }
}
