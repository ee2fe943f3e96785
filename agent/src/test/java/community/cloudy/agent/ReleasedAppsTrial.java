package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.ShippedApps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stacks of earlier releases' templates reach today's version. {@code packaging/test-apps} runs it.
 */
@Tag("released-apps")
@Timeout(1800)
final class ReleasedAppsTrial {
  @TempDir private static Path folder;
  private static AppNode node;
  private static PackagedImages images;
  private AppUser user;

  @BeforeAll
  static void start() throws Exception {
    node = new AppNode(folder);
    images = new PackagedImages(node);
    node.startAt("10.9.8.7");
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
  }

  @AfterEach
  void remove() {
    node.tries("stack rm --data --no-backup " + user.stack());
  }

  private void install(String released) throws Exception {
    String id = released.split("_", 2)[0];
    user = new AppUser(node, id, id);
    publish(
        PackagedImages.files(
            AppFolder.read(Path.of("../containers/src/test/resources/released-apps", released))));
    node.cloudy("app install " + id + " --catalogue old --for everybody" + RealAppsIT.answers(id));
  }

  private static void publish(Map<String, String> files) throws Exception {
    images.makeFor(files);
    node.publish("old", List.of(files));
  }

  private Map<String, String> today() {
    Map<String, String> files = PackagedImages.files(ShippedApps.all().get(new AppId(user.app())));
    PackagedImages.expectPackaged(user.app(), files);
    return files;
  }

  private void update() throws Exception {
    publish(today());
    assertThat(node.cloudy("app update " + user.stack()))
        .contains("The app itself reports version");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wordpress_6.7.1-1",
        "static-site_1.27.3-1",
        "mosquitto_2.0.20-1",
        "dokuwiki_2026.07.14-1",
        "forgejo_9.0.3-1",
        "matrix_1.125.0-1",
        "matrix_1.125.0-2"
      })
  void realProgramsKeepTheirDataAndGetAnAdmin(String released) throws Exception {
    install(released);
    AppNode.Browser browser = node.browser();
    switch (user.app()) {
      case "wordpress" -> {
        browser.post(
            user.base() + "/wp-admin/install.php?step=2",
            "weblog_title=Old",
            "user_name=anna",
            "admin_email=anna@example.org",
            "admin_password=her-secret",
            "admin_password2=her-secret");
        node.exec(
            "wordpress",
            "db",
            "mariadb wordpress -e \"update wp_posts set post_title = 'oldword'\"");
      }
      case "static-site" ->
          browser.get(
              user.base() + "/news/oldword",
              "-XPUT",
              "-d",
              "x",
              "-u",
              "editor:" + node.password(user.stack()));
      case "dokuwiki" ->
          browser.post(user.base() + "/doku.php", "id=oldword", "do[save]=1", "wikitext=text");
      case "forgejo" ->
          node.exec(
              "forgejo",
              "app",
              "printf '[security]\\nINSTALL_LOCK=true\\n' >>$GITEA_APP_INI; gitea migrate && gitea admin user create --admin --username anna --password her-secret --email a@example.org");
      case "matrix" ->
          node.exec(
              "matrix",
              "app",
              "register_new_matrix_user -c /data/homeserver.yaml --no-admin -u anna -p her-secret http://127.0.0.1:8008");
      default -> user.write("oldword");
    }
    update();
    if (List.of("wordpress", "forgejo").contains(user.app())) {
      node.cloudy("app action " + user.stack() + " reset-admin");
    }
    user.write("newword");
    switch (user.app()) {
      case "matrix" -> user.matrix("anna", "her-secret");
      case "forgejo" ->
          assertThat(browser.get(user.base() + "/api/v1/user", "-u", "anna:her-secret"))
              .contains("\n200 ");
      default -> user.assertHas("oldword", "newword");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nextcloud_30.0.4-1, /var/www/html, 30.0.4 30.0.17 31.0.14 32.0.14 33.0.8 34.",
    "jellyfin_10.10.3-1, /config, 10.10.3 10.10.7 10.11.11 12.",
    "paperless_2.20.13-1, /usr/src/paperless/data, 2.20.13 2.20.15 3."
  })
  void standInsRunAtEachStep(String released, String data, String versions) throws Exception {
    install(released);
    update();
    assertThat(node.exec(user.stack(), "app", "uniq " + data + "/versions | cut -d- -f1 | xargs"))
        .startsWith(versions);
  }

  @Test
  void immichGetsANewMajorOfPostgresAlsoAfterAFailedAttempt() throws Exception {
    install("immich_2.7.5-1");
    sql(
        "create table system_metadata (key text primary key, value jsonb); create table photos as select 1 as id");
    Map<String, String> broken = today();
    broken.compute("postgres-17.yaml", (name, text) -> text.replace("v2.7.5", "v1.0.0"));
    publish(broken);
    assertThat(node.tries("app update immich").output()).contains("reports version 1.0.0");
    sql("insert into photos values (2)");

    update();
    node.cloudy("app action immich delete-old-database");
    node.cloudy("stack restart immich");
    assertThat(sql("show server_version")).startsWith("17.");
    assertThat(sql("select count(*) from photos")).isEqualTo("2");
    AppNode.eventually(
        () ->
            assertThat(sql("select value from system_metadata"))
                .contains(user.base(), "box@example.org"));
  }

  private static String sql(String statement) throws Exception {
    return node.exec("immich", "db", "psql -At -U postgres immich -c '" + statement + "'");
  }
}
