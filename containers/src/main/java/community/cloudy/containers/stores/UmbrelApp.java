package community.cloudy.containers.stores;

import community.cloudy.base.Message;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.stores.ServicePorts.Web;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an app of Umbrel: {@code umbrel-app.yml}, a Compose file in which the service {@code
 * app_proxy} says where the app is opened, and {@code exports.sh}, which sets variables.
 */
final class UmbrelApp {
  static final String MANIFEST = "umbrel-app.yml";
  private static final String PROXY = "app_proxy";
  // Umbrel's own store keeps its icons there.
  private static final String GALLERY =
      "https://getumbrel.github.io/umbrel-apps-gallery/%s/icon.svg";
  private static final Pattern LETTERS = Pattern.compile("head -c *([0-9]+)");

  private final Tree manifest;
  private final Tree compose;
  private final StoreFiles files;
  private final AppDraft draft;
  private final Questions questions;

  private UmbrelApp(Tree manifest, Tree compose, StoreFiles files) {
    this.manifest = manifest;
    this.compose = compose;
    this.files = files;
    this.draft = new AppDraft(manifest.text("id").or(() -> manifest.text("name")).orElse("app"));
    this.questions = new Questions(draft);
  }

  static Imported read(StoreFiles files, StoreNode node) {
    String written = files.text(MANIFEST).orElse("");
    String text =
        ComposeFile.text(files)
            .orElseThrow(() -> ComposeApp.invalid(Message.of("compose-file-missing")));
    UmbrelApp app =
        new UmbrelApp(Tree.yaml(MANIFEST, written), Tree.yaml(AppFolder.COMPOSE, text), files);
    app.tell(written + text);
    app.know(node);
    return app.made();
  }

  private void tell(String source) {
    draft.words(
        About.english(manifest.text("name")),
        About.english(manifest.text("tagline")),
        About.english(manifest.text("description")));
    draft.set("category", About.category(manifest.child("category").texts()));
    draft.set("version", About.version(manifest.text("version").orElse(""), source));
    draft.set("architectures", List.of("amd64", "arm64"));
    About.homepage(draft, manifest.text("website"));
    About.icon(draft, files, "icon.svg", "icon.png");
    draft.picture(manifest.text("icon").or(() -> manifest.text("id").map(GALLERY::formatted)));
    List<String> others = manifest.child("dependencies").texts();
    if (!others.isEmpty()) {
      draft.note("it works with " + String.join(", ", others) + ": configure their addresses");
    }
    String user = manifest.text("defaultUsername").orElse("");
    if (!user.isEmpty()) {
      draft.note("its first user is " + user);
    }
  }

  /** Says what Umbrel's own variables are here. */
  private void know(StoreNode node) {
    questions.know("APP_ID", draft.id());
    questions.know("APP_DATA_DIR", ".");
    questions.know("EXPORTS_APP_DIR", ".");
    questions.know("UMBREL_ROOT", "/srv");
    questions.know("TZ", node.zone());
    questions.know("NETWORK_IP", "172.16.0.0");
    questions.know("APP_PASSWORD", () -> draft.secret("APP_PASSWORD", "", Labels.PASSWORD));
    questions.know("APP_SEED", () -> seed("APP_SEED", 64));
    for (String name :
        List.of("DEVICE_DOMAIN_NAME", "DEVICE_HOSTNAME", "APP_DOMAIN", "APP_HIDDEN_SERVICE")) {
      questions.know(name, () -> questions.ask("HOST", node.host(), Labels.HOST));
    }
    EnvFile.templates(files.text("exports.sh").orElse("")).forEach(this::export);
    compose
        .child("services")
        .children()
        .forEach(
            (name, service) ->
                service.child("networks").children().values().stream()
                    .flatMap(network -> network.text("ipv4_address").stream())
                    .map(address -> address.replaceAll("[${}]", ""))
                    .forEach(variable -> questions.know(variable, name)));
  }

  private String seed(String name, int length) {
    Map<String, Object> kind = new LinkedHashMap<>();
    kind.put("type", "secret");
    kind.put("into", "env");
    kind.put("encoding", "hex");
    kind.put("length", Math.max(16, Math.min(128, length)));
    return draft.field(name, kind, Labels.variable(name));
  }

  /** Takes what {@code exports.sh} says plainly; what it finds out by programs is asked for. */
  private void export(String name, String value) {
    if (value.contains("derive_entropy")) {
      Matcher letters = LETTERS.matcher(value);
      int length = letters.find() ? Integer.parseInt(letters.group(1)) : 64;
      questions.know(name, () -> seed(name, length));
    } else if (name.endsWith("_LOCAL_IPS") || name.endsWith("_LOCAL_URLS")) {
      questions.know(name, () -> questions.value("DEVICE_DOMAIN_NAME", Optional.empty()));
    } else if (!value.contains("$(") && !value.contains("`")) {
      if (value.contains("$")) {
        questions.know(name, () -> questions.fill(value));
      } else {
        questions.know(name, value);
      }
    }
  }

  private Imported made() {
    Map<String, Tree> services = new LinkedHashMap<>(compose.child("services").children());
    Tree proxy =
        Optional.ofNullable(services.remove(PROXY)).orElse(Tree.NOTHING).child("environment");
    Map<String, String> said = proxy.pairs(name -> "");
    String host = questions.settled(said.getOrDefault("APP_HOST", ""));
    int port = number(manifest.text("port").orElse(""));
    int inner = number(questions.settled(said.getOrDefault("APP_PORT", "")));
    String variable = "APP_" + draft.id().toUpperCase(Locale.ROOT).replace('-', '_') + "_PORT";
    if (said.getOrDefault("PROXY_AUTH_ADD", "true").equals("true") && !said.isEmpty()) {
      draft.note(
          "on Umbrel, this app was behind Umbrel's login: if you install it for everybody, anyone can use it");
    }
    // Some listen inside on the port that Umbrel publishes: that one stays what it is.
    boolean isInner = said.getOrDefault("APP_PORT", "").contains(variable);
    ComposeApp app = new ComposeApp(draft, files, questions);
    app.home("/srv/app-data/" + draft.id());
    app.alias(manifest.text("id").orElse("") + "_%s_1");
    app.web(
        new Web(
            service(host, services),
            port,
            inner,
            "/" + manifest.text("path").orElse("").replaceFirst("^/", ""),
            isInner ? List.of() : List.of("APP_PROXY_PORT", variable)));
    return app.made(Tree.of(Map.of("services", Tree.of(services))));
  }

  /** Returns the service that is called {@code host}. */
  private String service(String host, Map<String, Tree> services) {
    String id = manifest.text("id").orElse("");
    return services.entrySet().stream()
        .filter(
            it ->
                host.equals(it.getKey())
                    || host.equals(id + "_" + it.getKey() + "_1")
                    || host.equals(it.getValue().text("container_name").orElse(""))
                    || host.equals(it.getValue().text("hostname").orElse("")))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  private static int number(String text) {
    return text.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(text) : 0;
  }
}
