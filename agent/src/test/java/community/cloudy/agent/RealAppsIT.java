package community.cloudy.agent;

import static community.cloudy.agent.AppNode.eventually;
import static community.cloudy.agent.AppNode.found;
import static community.cloudy.agent.AppNode.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assertions.assertAll;

import community.cloudy.containers.apps.AppContract;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.ShippedApps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real programs live one life by their bundled templates. {@code packaging/test-apps} sets {@code
 * cloudy.apps} to run more than two; it may also be a list of ids.
 */
@Tag("web")
@Tag("real-apps")
@Tag("app-roots")
@Timeout(value = 4, unit = TimeUnit.HOURS)
final class RealAppsIT {
  static final List<String> PACKAGED =
      List.of("wordpress", "static-site", "matrix", "forgejo", "dokuwiki", "mosquitto");
  private static final String WHICH = System.getProperty("cloudy.apps", "wordpress,static-site");
  private static final boolean OFFICIAL = Boolean.getBoolean("cloudy.apps.official");
  private static final String CHOSEN = "--set ADMIN_PASSWORD=first-secret";
  private static final Map<String, String> ANSWERS =
      Map.of(
          "matrix",
          "--set SERVER_NAME=chat.example.org",
          "minecraft",
          "--set EULA=true",
          "nextcloud",
          CHOSEN,
          "paperless",
          CHOSEN,
          "etherpad",
          CHOSEN);

  @TempDir private Path folder;
  private AppNode node;
  private PackagedImages images;
  private List<String> apps;
  private final Map<String, Throwable> failures = new ConcurrentHashMap<>();

  static Stream<List<String>> groups() {
    List<String> all =
        OFFICIAL ? ShippedApps.all().keySet().stream().map(AppId::value).toList() : PACKAGED;
    List<String> chosen = WHICH.equals("all") ? all : List.of(WHICH.split(","));
    return OFFICIAL ? chosen.stream().map(List::of) : Stream.of(chosen);
  }

  static String answers(String app) {
    return " " + ANSWERS.getOrDefault(app, "");
  }

  @ParameterizedTest
  @MethodSource("groups")
  void workFromInstallationToReinstallation(List<String> group) throws Exception {
    apps = group;
    try (AppNode started = new AppNode(folder)) {
      node = started;
      images = new PackagedImages(node);
      if (OFFICIAL) {
        node.spawn(
            "uplink",
            "slirp4netns",
            "--configure",
            "--disable-host-loopback",
            "--netns-type=path",
            node.engine.namespace().file().toString(),
            "tap0");
        eventually(() -> assertThat(node.engine.inside("ip", "route")).contains("default"));
      }
      node.startAt("10.9.8.7");
      publish(1);
      each(this::install);
      node.turnHttpsOn();
      each(this::useByNameAndClone);
      node.startAt("10.9.8.9");
      publish(2);
      each(this::updateAndReinstall);
    }
    assertAll(
        failures.entrySet().stream()
            .map(it -> () -> fail(it.getKey() + ": " + it.getValue(), it.getValue())));
  }

  /** The bundled templates come as a signed catalogue, so that there can be a next version. */
  private void publish(int revision) throws Exception {
    List<Map<String, String>> all = new ArrayList<>();
    for (String id : apps) {
      Map<String, String> files = PackagedImages.files(ShippedApps.all().get(new AppId(id)));
      files.compute(
          "app.yaml",
          (name, text) -> text.replaceFirst("(?m)^(version: .*)\"", "$1." + revision + "\""));
      if (!OFFICIAL) {
        if (revision > 1) {
          PackagedImages.expectPackaged(id, files);
        }
        images.makeFor(files);
      }
      all.add(files);
    }
    node.publish("cloudy", all);
  }

  /** Apps go side by side, and one that has failed does not end the others' lives. */
  private void each(ThrowingConsumer<AppUser> step) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(3);
    for (String id : apps.stream().filter(it -> !failures.containsKey(it)).toList()) {
      threads.execute(
          () ->
              Optional.ofNullable(catchThrowable(() -> step.accept(new AppUser(node, id, id))))
                  .ifPresent(
                      failure -> {
                        failures.put(id, failure);
                        System.err.println(
                            id
                                + " failed: "
                                + failure
                                + "\n"
                                + node.tries("stack logs --tail 30 " + id).output());
                      }));
    }
    threads.shutdown();
    assertThat(threads.awaitTermination(1, TimeUnit.HOURS)).isTrue();
  }

  private void install(AppUser user) throws Exception {
    String said = node.cloudy("app install --for everybody " + user.app() + answers(user.app()));
    if (user.app().equals("baikal")) {
      node.cloudy("app open baikal");
    } else {
      assertThat(said).doesNotContain("cloudy app open", "Visitors of");
    }
    user.write("firstword");
    user.assertHas("firstword");
  }

  /** Waits until the node has told the app its name and its address, unasked. */
  private void awaitSupplied(String stack) throws Exception {
    if (!node.variable(stack, "CLOUDY_URLS").isEmpty()) {
      eventually(
          () ->
              assertThat(node.variable(stack, "CLOUDY_URLS"))
                  .startsWith(url(stack))
                  .contains(node.address()));
    }
    node.awaitOk(stack);
  }

  private void useByNameAndClone(AppUser user) throws Exception {
    awaitSupplied(user.stack());
    eventually(() -> user.assertHas("firstword"));
    user.write("secureword");
    user.useTheRest();

    AppUser clone = user.of("x" + user.stack());
    node.copy(user.stack(), clone.stack());
    assertThat(node.variable(clone.stack(), "CLOUDY_OIDC_CLIENT")).isIn("", "app-" + clone.stack());
    eventually(() -> clone.assertHas("firstword", "secureword"));
    clone.write("cloneword");
    clone.assertHas("firstword", "secureword", "cloneword");
    user.assertHas("firstword", "secureword");
    node.cloudy("stack rm --data --no-backup " + clone.stack());
  }

  private void updateAndReinstall(AppUser user) throws Exception {
    String stack = user.stack();
    awaitSupplied(stack);
    eventually(() -> user.assertHas("firstword", "secureword"));

    AppContract contract = ShippedApps.all().get(new AppId(stack)).app().contract();
    boolean resets = contract.actions().stream().anyMatch(it -> it.id().equals("reset-admin"));
    String said =
        node.cloudy("app update " + stack + (resets ? " --set ADMIN_PASSWORD=another-$ecret" : ""));
    if (contract.versionCheck().isPresent()) {
      System.out.println(stack + " reports " + found("The app itself reports version (.*)", said));
    }

    node.cloudy("stack rm " + stack);
    assertThat(node.cloudy("app install --for everybody --reuse " + stack)).contains("were kept");
    eventually(() -> user.assertHas("firstword", "secureword"));
    user.write("lastword");
    user.assertHas("firstword", "secureword", "lastword");
    user.awaitScheduled();
    node.awaitOk(stack);
  }
}
