package community.cloudy.containers.apps;

import com.google.re2j.Pattern;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Text;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problems;
import community.cloudy.settings.Section;
import community.cloudy.settings.Values;
import community.cloudy.settings.Yaml;
import community.cloudy.settings.YamlReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads {@code app.yaml}: strict, bounded, all problems at once. The JSON Schema beside it says the
 * same to editors; a test holds the two together.
 */
final class Metadata {
  private static final int MAX_VALUES = 20_000;
  private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z][0-9A-Za-z.+~-]{0,39}");
  private static final Pattern LICENCE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.+ ()-]{0,59}");
  private static final Pattern HOMEPAGE = Pattern.compile("https?://[A-Za-z0-9._~/%-]{1,190}");
  private static final Pattern ICON =
      Pattern.compile("[a-z0-9][a-z0-9_-]{0,50}\\.(svg|png|jpg|webp)");
  private static final Duration LONGEST = Duration.ofMinutes(9999);

  /**
   * Installed apps keep the {@code app.yaml} that they came with, and earlier ones list the {@code
   * volumes} to save. These are what the bundled ones left out on purpose.
   */
  private static final Map<String, List<String>> SKIPPED_BY_EARLIER_TEMPLATES =
      Map.of(
          "apt-cacher-ng", List.of("packages", "program"),
          "immich", List.of("cache"),
          "jellyfin", List.of("cache"),
          "kiwix", List.of("books"),
          "mosquitto", List.of("log"),
          "nextcloud", List.of("cache"),
          "paperless", List.of("cache"),
          "registry-mirror", List.of("images"));

  private Metadata() {}

  /**
   * Reads one file's text.
   *
   * @throws AppException with every problem
   */
  static App read(String text) {
    Problems problems = new Problems();
    Yaml written = read(text, problems);
    Optional<App> app = Optional.empty();
    if (written instanceof Yaml.Fields map) {
      Section root = new Section("", map, problems, Section.Reading.UNHEARD);
      app = app(root, problems);
    } else {
      problems.add(written.origin(), "must be a map, not " + written.kind() + ".");
    }
    return app.orElseThrow(() -> AppException.of(Message.of("action-read-app"), problems));
  }

  private static Yaml read(String text, Problems problems) {
    Optional<Yaml> root = YamlReader.read(AppFolder.METADATA, text, MAX_VALUES, problems);
    if (root.isEmpty() && problems.found().isEmpty()) {
      problems.add(Origin.whole(AppFolder.METADATA), "nothing is written.");
    }
    return root.filter(it -> problems.found().isEmpty())
        .orElseThrow(() -> AppException.of(Message.of("action-read-app"), problems));
  }

  private static Optional<App> app(Section root, Problems problems) {
    Optional<AppId> id = root.needed("id", AppId::new);
    Optional<String> version = root.needed("version", Metadata::version);
    Optional<Words> title = words(root.section("title"), 60, false);
    Optional<Words> tagline = words(root.section("tagline"), 120, false);
    Optional<Words> description = words(root.section("description"), 2000, true);
    Optional<String> icon =
        root.given("icon", matching(ICON, "a file's name, .svg, .png, .jpg or .webp"));
    Optional<String> category = root.needed("category", oneOf(App.CATEGORIES));
    Optional<String> licence = root.needed("licence", matching(LICENCE, "an SPDX licence"));
    Optional<URI> homepage =
        root.given("homepage", matching(HOMEPAGE, "a plain web address")).map(URI::create);
    Set<String> architectures = architectures(root);
    Optional<Long> memory = root.needed("memory", Values::bytes);
    Optional<Long> disk = root.needed("disk", Values::bytes);
    boolean multiInstance = root.flag("multi_instance", false);
    Duration within = root.given("healthy_within", Metadata::within).orElse(Duration.ofMinutes(5));
    List<Field> fields = new ArrayList<>();
    root.most("fields", App.MAX_FIELDS);
    for (Section field : root.sections("fields")) {
      new FieldReader(field).field().ifPresent(fields::add);
    }
    List<App.Announced> announces = new ArrayList<>();
    root.most("announces", 8);
    for (Section announced : root.sections("announces")) {
      announced(announced).ifPresent(announces::add);
    }
    App.Backup backup =
        backup(root.section("backup"), id)
            .orElse(new App.Backup(List.of(), Optional.empty(), Optional.empty()));
    Optional<OpenId> openid = openid(root);
    AppContract contract = ContractReader.read(root);
    root.end();
    if (!problems.found().isEmpty()) {
      return Optional.empty();
    }
    return root.made(
        () ->
            new App(
                id.orElseThrow(),
                version.orElseThrow(),
                title.orElseThrow(),
                tagline.orElseThrow(),
                description.orElseThrow(),
                icon,
                category.orElseThrow(),
                licence.orElseThrow(),
                homepage,
                architectures,
                memory.orElseThrow(),
                disk.orElseThrow(),
                multiInstance,
                within,
                fields,
                announces,
                backup,
                openid,
                contract));
  }

  private static Set<String> architectures(Section root) {
    if (!root.has("architectures")) {
      return Set.of("amd64");
    }
    List<String> listed = root.list("architectures", oneOf(App.ARCHITECTURES));
    return root.made(
            () -> {
              Set<String> all = new HashSet<>(listed);
              if (all.isEmpty() || all.size() < listed.size()) {
                throw new InvalidValueException(Message.of("app-architectures-form"));
              }
              return all;
            })
        .orElse(Set.of());
  }

  /** Reads a text in the languages it is in. */
  static Optional<Words> words(Section section, int most, boolean lines) {
    Map<Language, String> texts = new EnumMap<>(Language.class);
    for (Language language : Language.values()) {
      section
          .given(language.code(), text -> plain(text, most, lines))
          .ifPresent(text -> texts.put(language, text));
    }
    section.end();
    return section.made(() -> new Words(texts));
  }

  /** Checks text for people: neither markup nor anything that moves a cursor. */
  static String plain(String text, int most, boolean lines) {
    int length = text.codePointCount(0, text.length());
    if (length == 0 || length > most) {
      throw new IllegalArgumentException("must have 1 to " + most + " characters");
    }
    if (text.codePoints().anyMatch(c -> Text.isUnsafe(c) && !(lines && c == '\n'))) {
      throw new IllegalArgumentException(
          "must not hold control or formatting characters, nor < or >");
    }
    return text;
  }

  private static Optional<App.Announced> announced(Section section) {
    Optional<String> service = section.needed("service", App::checkService);
    Optional<String> type = section.needed("type", text -> text);
    Optional<String> name = section.needed("name", text -> plain(text, 60, false));
    Optional<String> port = section.needed("port", text -> plain(text, 48, false));
    Optional<String> path = section.given("path", text -> text);
    section.end();
    return service.isPresent() && type.isPresent() && name.isPresent() && port.isPresent()
        ? section.made(
            () -> new App.Announced(service.get(), type.get(), name.get(), port.get(), path))
        : Optional.empty();
  }

  private static Optional<App.Backup> backup(Section section, Optional<AppId> id) {
    section.most("skip", App.MAX_VOLUMES);
    section.most("volumes", App.MAX_VOLUMES);
    List<String> skip = new ArrayList<>(section.list("skip", App::checkService));
    if (section.has("volumes")) {
      List<String> listed = section.list("volumes", App::checkService);
      id.map(it -> SKIPPED_BY_EARLIER_TEMPLATES.get(it.value())).orElse(List.of()).stream()
          .filter(it -> !listed.contains(it))
          .forEach(skip::add);
    }
    Optional<App.Hook> before = hook(section, "before");
    Optional<App.Hook> after = hook(section, "after");
    section.end();
    return section.made(() -> new App.Backup(skip, before, after));
  }

  private static Optional<OpenId> openid(Section root) {
    if (!root.has("openid")) {
      return Optional.empty();
    }
    Section section = root.section("openid");
    Optional<String> issuer = section.needed("issuer", Field::checkName);
    Optional<String> client = section.needed("client", Field::checkName);
    Optional<String> secret = section.needed("secret", Field::checkName);
    Optional<String> url = section.given("url", Field::checkName);
    Optional<String> host = section.given("host", Field::checkName);
    section.end();
    return issuer.isPresent() && client.isPresent() && secret.isPresent()
        ? section.made(() -> new OpenId(issuer.get(), client.get(), secret.get(), url, host))
        : Optional.empty();
  }

  static Optional<App.Hook> hook(Section parent, String key) {
    return parent.has(key) ? hook(parent.section(key)) : Optional.empty();
  }

  /** Reads the last keys of a section. */
  static Optional<App.Hook> hook(Section section) {
    section.most("command", 32);
    Optional<String> service = section.needed("service", App::checkService);
    List<String> command = section.list("command", text -> plain(text, 500, false));
    section.end();
    return service.flatMap(name -> section.made(() -> new App.Hook(name, command)));
  }

  private static Duration within(String text) {
    Duration time = Values.time(text);
    if (time.isZero() || time.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("must be a time from 1s to " + Values.written(LONGEST));
    }
    return time;
  }

  static String version(String text) {
    return matching(VERSION, "a version such as 1.2-3").apply(text);
  }

  static Function<String, String> matching(Pattern pattern, String what) {
    return text -> {
      if (!pattern.matches(text)) {
        throw new IllegalArgumentException("must be " + what);
      }
      return text;
    };
  }

  private static Function<String, String> oneOf(Set<String> words) {
    return text -> Values.word(words.stream().sorted().toList(), text);
  }
}
