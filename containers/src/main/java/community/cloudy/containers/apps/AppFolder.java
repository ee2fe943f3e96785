package community.cloudy.containers.apps;

import com.google.re2j.Pattern;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of one app, in memory and bounded: {@code compose.yaml}, {@code app.yaml}, an icon and
 * what else the stack needs. Flat: no folders within.
 *
 * @param files by name; nobody may change the arrays
 */
public record AppFolder(Map<String, byte[]> files) {
  /** Where an app says what it is. */
  public static final String METADATA = "app.yaml";

  /** What it runs. */
  public static final String COMPOSE = "compose.yaml";

  /** The longest file, in bytes. */
  public static final int MAX_FILE = 128 * 1024;

  /** How many files an app may have. */
  public static final int MAX_FILES = 32;

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,59}");

  /** Checks names, number and sizes, and that the two files every app has are there. */
  public AppFolder {
    if (files.size() > MAX_FILES) {
      throw invalid(Message.of("app-too-many-files", MAX_FILES));
    }
    files.forEach(
        (name, content) -> {
          checkName(name);
          if (content.length > MAX_FILE) {
            throw invalid(Message.of("file-too-large", name, MAX_FILE));
          }
        });
    for (String needed : List.of(METADATA, COMPOSE)) {
      if (!files.containsKey(needed)) {
        throw invalid(Message.of("app-file-required", needed));
      }
    }
    files = Collections.unmodifiableMap(new TreeMap<>(files));
  }

  static void checkName(String name) {
    if (!NAME.matches(name)) {
      throw invalid(Message.of("app-file-name-form"));
    }
  }

  /**
   * Reads the folder.
   *
   * @throws AppException if it cannot be read or is more than an app may be
   */
  public static AppFolder read(Path folder) {
    Map<String, byte[]> files = new TreeMap<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder)) {
      for (Path file : found) {
        String name = String.valueOf(file.getFileName());
        if (files.size() == MAX_FILES || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          throw invalid(Message.of("app-folder-not-plain", folder, MAX_FILES, name));
        }
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
          files.put(name, in.readNBytes(MAX_FILE + 1));
        }
      }
    } catch (IOException e) {
      throw new AppException(
          RefusedException.Code.UNREACHABLE,
          Message.of("app-not-read-at", folder, e.toString()),
          e);
    }
    return new AppFolder(files);
  }

  /**
   * Returns what the app says of itself.
   *
   * @throws AppException if it is written wrongly; carries every problem with line and column
   */
  public App app() {
    App app = Metadata.read(text(METADATA));
    if (app.icon().isPresent() && !files.containsKey(app.icon().get())) {
      throw invalid(Message.of("app-icon-missing", app.icon().get()));
    }
    app.contract().upgrades().forEach(this::at);
    return app;
  }

  /** Returns the files for one step of an update. */
  AppFolder at(AppContract.Step step) {
    String compose = text(step.compose().orElse(COMPOSE));
    Map<String, String> images = step.images().isEmpty() ? Map.of() : images(compose);
    for (Map.Entry<String, String> image : step.images().entrySet()) {
      String written = images.get(image.getKey());
      if (written == null) {
        throw new AppException(
            RefusedException.Code.INVALID,
            Message.of("app-step-service", step.version(), image.getKey()));
      }
      compose =
          compose.replaceAll(
              "(image[\"']?:\\s*[\"']?)\\Q" + written + "\\E(?![\\w.:@/-])",
              "$1" + image.getValue());
    }
    Map<String, byte[]> changed = new TreeMap<>(files);
    changed.put(COMPOSE, compose.getBytes(StandardCharsets.UTF_8));
    return new AppFolder(changed);
  }

  /** Returns the images that it names, by service. */
  public Map<String, String> images() {
    return images(text(COMPOSE));
  }

  static Map<String, String> images(String compose) {
    Yaml.Fields services = YamlReader.read(COMPOSE, compose).object("services");
    Map<String, String> images = new LinkedHashMap<>();
    for (String name : services.fields().keySet()) {
      services.object(name).text("image").ifPresent(image -> images.put(name, image));
    }
    return images;
  }

  /** Returns the volumes of its Compose file that backups hold; none if that cannot be read. */
  public List<String> savedVolumes() {
    try {
      List<String> skip = app().backup().skip();
      return YamlReader.read(COMPOSE, text(COMPOSE)).object("volumes").fields().keySet().stream()
          .filter(it -> !skip.contains(it))
          .toList();
    } catch (PolicyException e) {
      // Whoever installs it is told.
      return List.of();
    }
  }

  /** Returns a file as text, whatever its encoding. */
  public String text(String name) {
    byte[] content = file(name).orElseThrow(() -> invalid(Message.of("part-file-missing", name)));
    try {
      return TextFile.text(content);
    } catch (IllegalArgumentException e) {
      throw new AppException(
          RefusedException.Code.INVALID, Message.of("file-not-read", name, e), e);
    }
  }

  /** Returns a file's bytes. */
  public Optional<byte[]> file(String name) {
    return Optional.ofNullable(files.get(name));
  }

  /** Returns the SHA-256 of {@code content}, in lower-case hexadecimal. */
  public static String hash(byte[] content) {
    return Sha256.of(content);
  }

  private static AppException invalid(Message reason) {
    return new AppException(RefusedException.Code.INVALID, Message.of("app-not-read", reason));
  }
}
