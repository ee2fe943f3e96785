package community.cloudy.containers.stores;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.Field;
import community.cloudy.containers.apps.FieldKind;
import community.cloudy.containers.apps.Language;
import community.cloudy.gossip.discovery.Text;
import community.cloudy.settings.Identifiers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An app in the making, from what others wrote; what does not fit is changed and noted. */
final class AppDraft {
  private static final int MAX_NOTES = 24;

  private final Map<String, Object> app = new LinkedHashMap<>();
  private final List<Object> fields = new ArrayList<>();
  private final List<Object> announces = new ArrayList<>();
  private final Map<String, Object> services = new LinkedHashMap<>();
  private final Map<String, Object> volumes = new TreeMap<>();
  private final Map<String, String> places = new HashMap<>();
  private final Map<String, byte[]> files = new TreeMap<>();
  private final Map<String, String> secrets = new TreeMap<>();
  private final Set<String> names = new HashSet<>();
  private Optional<String> picture = Optional.empty();
  private final Set<String> notes = new LinkedHashSet<>();

  /** Creates a draft whose id is made of {@code name}. */
  AppDraft(String name) {
    app.put("id", id(name));
    app.put("version", "1");
    app.put("category", "other");
    app.put("licence", "LicenseRef-unknown");
    app.put("memory", "512m");
    app.put("disk", "1g");
    app.put("multi_instance", true);
  }

  /** Returns what of {@code name} can stand in an id. */
  static String id(String name) {
    String id = Identifiers.of(name, 40);
    return id.isEmpty() ? "app" : id;
  }

  String id() {
    return String.valueOf(app.get("id"));
  }

  void set(String key, Object value) {
    app.put(key, value);
  }

  /** Sets title, tagline and description; what is missing is as the one before. */
  void words(
      Map<Language, String> title,
      Map<Language, String> tagline,
      Map<Language, String> description) {
    Map<Language, String> named = title.isEmpty() ? Map.of(Language.EN, id()) : title;
    Map<Language, String> short_ = tagline.isEmpty() ? named : tagline;
    app.put("title", words(named, 60, false));
    app.put("tagline", words(short_, 120, false));
    app.put("description", words(description.isEmpty() ? short_ : description, 2000, true));
  }

  private static Map<String, String> words(Map<Language, String> texts, int most, boolean lines) {
    Map<String, String> words = new LinkedHashMap<>();
    texts.forEach(
        (language, text) -> {
          String clean = clean(text, most, lines);
          if (!clean.isEmpty()) {
            words.put(language.code(), clean);
          }
        });
    return words.isEmpty() ? Map.of(Language.EN.code(), "-") : words;
  }

  static String clean(String text, int most, boolean lines) {
    String clean =
        text.codePoints()
            .map(c -> lines && c == '\n' ? c : Text.isUnsafe(c) ? ' ' : c)
            .limit(most)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();
    return clean.strip();
  }

  void note(String note) {
    if (notes.size() < MAX_NOTES) {
      notes.add(clean(note, 300, false));
    }
  }

  /** Adds a field and returns the reference that compose.yaml has to it. */
  String field(String wanted, Map<String, Object> kind, Map<Language, String> label) {
    String name = fieldName(wanted);
    Map<String, Object> field = new LinkedHashMap<>();
    field.put("name", name);
    field.putAll(kind);
    field.put("label", words(label, 80, false));
    fields.add(field);
    return "${" + name + "}";
  }

  private String fieldName(String wanted) {
    String base = wanted.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
    base = base.replaceAll("^[^A-Z]+", "");
    base = base.substring(0, Math.min(40, base.length()));
    try {
      Field.checkName(base);
    } catch (IllegalArgumentException e) {
      base = "APP_" + base;
    }
    String name = base;
    for (int i = 2; !names.add(name); i++) {
      name = base + "_" + i;
    }
    return name;
  }

  /** Adds a text that a person may set, or must if there is no {@code value}. */
  String text(String name, Optional<String> value, Map<Language, String> label) {
    Map<String, Object> kind = new LinkedHashMap<>();
    kind.put("type", "string");
    kind.put("max_length", FieldKind.MAX_LENGTH);
    try {
      value.ifPresent(text -> kind.put("default", Field.checkValue(text)));
    } catch (IllegalArgumentException e) {
      note(name + " was left empty: its value " + e.getMessage());
    }
    if (value.isEmpty()) {
      kind.put("required", true);
    }
    return field(name, kind, label);
  }

  /** Adds a secret that is made at random in the form that {@code known} has. */
  String secret(String name, String known, Map<Language, String> label) {
    if (!known.isEmpty()) {
      note(name + " had a publicly known value: a random one is generated");
    }
    Map<String, Object> kind = new LinkedHashMap<>();
    kind.put("type", "secret");
    kind.put("into", "env");
    if (known.startsWith("base64:")) {
      kind.put("encoding", "base64");
      return "base64:" + field(name, kind, label);
    } else if (known.matches("[0-9a-f]{32,128}")) {
      kind.put("encoding", "hex");
    }
    if (known.length() >= 16 && known.length() <= 128) {
      kind.put("length", known.length());
    }
    return field(name, kind, label);
  }

  /** Adds a secret that lies in a file, and returns its name among those of compose.yaml. */
  String secretFile(String name) {
    String known = secrets.get(name);
    if (known == null) {
      String field = field(name, Map.of("type", "secret"), Labels.variable(name));
      known = field.substring(2, field.length() - 1).toLowerCase(Locale.ROOT);
      secrets.put(name, known);
    }
    return known;
  }

  /**
   * Adds a choice.
   *
   * @param options each with a {@code value} and a text for people
   * @param text the key of that text
   * @param value what is chosen by default; the first if it is none of them
   */
  String choice(String name, Tree options, String text, String value, Map<Language, String> label) {
    List<Object> ours = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (Tree option : options.items()) {
      String one = option.text("value").orElse("");
      if (!values.contains(one)) {
        values.add(one);
        Map<Language, String> words = Labels.variable(option.text(text).orElse(one));
        ours.add(Map.of("value", one, "label", words(words, 80, false)));
      }
    }
    Map<String, Object> kind = new LinkedHashMap<>();
    kind.put("type", "choice");
    kind.put("default", values.contains(value) ? value : values.get(0));
    kind.put("options", ours);
    return field(name, kind, label);
  }

  /** Adds a published port that a person may set. */
  String port(String name, int port, String protocol) {
    int wanted = port < FieldKind.Port.LOWEST ? 8000 + port : port;
    if (wanted != port) {
      note("port " + port + " is a privileged port: " + wanted + " is used instead");
    }
    Map<String, Object> kind = new LinkedHashMap<>();
    kind.put("type", "port");
    kind.put("default", Integer.toString(wanted));
    kind.put("protocol", protocol);
    return field(name, kind, Labels.port(port));
  }

  /**
   * Adds a volume, or takes the one of that name, and returns its name.
   *
   * @param path what it is for: the same path is the same volume
   */
  String volume(String path) {
    String name = id(path);
    if (Identifiers.of(path, 200).length() > 40) {
      name =
          name.substring(0, 31).replaceFirst("-$", "")
              + "-"
              + AppFolder.hash(path.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    }
    volumes.put(name, Map.of());
    return name;
  }

  /**
   * Returns the volume that stands for a place of the store, which is added at its first mention.
   * It is called after where that is mounted: so the first release called it, and an app installed
   * then finds its data.
   */
  String volume(String place, String target) {
    return places.computeIfAbsent(
        place,
        it -> {
          String base = id(target.replaceAll(".*/(?=[^/])", ""));
          String name = base;
          for (int i = 2; volumes.containsKey(name); i++) {
            name = base + "-" + i;
          }
          return volume(name);
        });
  }

  /** Adds a file beside compose.yaml and returns its name; none if there is no more room. */
  Optional<String> file(String path, byte[] content) {
    String name = path.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._]+", "-");
    name = name.replaceFirst("^[^a-z0-9]+", "");
    name = name.substring(Math.max(0, name.length() - 50)).replaceFirst("^[^a-z0-9]+", "");
    boolean isOurs = Set.of(AppFolder.METADATA, AppFolder.COMPOSE, "").contains(name);
    String free = isOurs || files.containsKey(name) ? "x" + files.size() + "-" + name : name;
    // Two places are for app.yaml and compose.yaml.
    if (content.length > AppFolder.MAX_FILE || files.size() >= AppFolder.MAX_FILES - 2) {
      return Optional.empty();
    }
    files.put(free, content);
    return Optional.of(free);
  }

  /** Sets the icon, if it is a picture of a kind and size that an app may have. */
  boolean icon(String type, byte[] content) {
    if (content.length > AppFolder.MAX_FILE || content.length == 0) {
      return false;
    }
    String name = "icon." + type.replace("jpeg", "jpg");
    files.put(name, content);
    app.put("icon", name);
    return true;
  }

  /** Says where an icon is that does not lie beside the app. */
  void picture(Optional<String> address) {
    if (!app.containsKey("icon")) {
      picture = address.filter(it -> it.length() < 1000);
    }
  }

  void service(String name, Map<String, Object> service) {
    services.put(name, service);
  }

  /** Says what the community will see, here and by the service's labels. */
  void announce(
      String service, String portField, int inner, String path, Map<String, Object> target) {
    Map<String, Object> announced = new LinkedHashMap<>();
    String type = id().substring(0, Math.min(32, id().length())).replaceAll("-+$", "");
    announced.put("service", service);
    announced.put("type", type);
    announced.put("name", id());
    announced.put("port", portField.substring(2, portField.length() - 1));
    announced.put("path", path);
    announces.add(announced);
    Map<String, Object> labels = new LinkedHashMap<>();
    labels.put("cloudy.service.type", type);
    labels.put("cloudy.service.name", id());
    labels.put("cloudy.service.port", Integer.toString(inner));
    labels.put("cloudy.service.path", path);
    target.put("labels", labels);
  }

  /**
   * Returns the app, which is sound by our own rules.
   *
   * @throws AppException if it cannot be
   */
  Imported done() {
    if (fields.size() > App.MAX_FIELDS) {
      throw new AppException(
          RefusedException.Code.INVALID,
          Message.of("app-too-many-fields", fields.size(), App.MAX_FIELDS));
    }
    app.put("fields", fields);
    app.put("announces", announces);
    app.put("backup", Map.of("skip", List.of()));
    Map<String, Object> compose = new LinkedHashMap<>();
    compose.put("services", services);
    if (!volumes.isEmpty()) {
      compose.put("volumes", volumes);
    }
    if (!secrets.isEmpty()) {
      Map<String, Object> declared = new TreeMap<>();
      secrets.values().forEach(name -> declared.put(name, Map.of("file", "./secrets/" + name)));
      compose.put("secrets", declared);
    }
    Map<String, byte[]> all = new TreeMap<>(files);
    all.put(AppFolder.METADATA, YamlText.of(app).getBytes(StandardCharsets.UTF_8));
    all.put(AppFolder.COMPOSE, YamlText.of(compose).getBytes(StandardCharsets.UTF_8));
    AppFolder folder = new AppFolder(all);
    folder.app();
    return new Imported(folder, List.copyOf(notes), picture);
  }
}
