package community.cloudy.agent.setup;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The main configuration file of a node, and the gossip key beside it. The file is for its owner
 * and the group of its folder; the key for the agent's user alone, who is the owner of {@code
 * conf.d}.
 *
 * @param path where it is, or will be
 */
public record FirstConfig(Path path) {
  /** The file in {@code conf.d} that a setup in the browser writes. */
  public static final String OF_BROWSER = "00-setup.yaml";

  private static final int KEY_BYTES = 32;
  private static final String PERMISSIONS = "rw-r-----";

  /** Takes the whole path. */
  public FirstConfig {
    path = path.toAbsolutePath();
  }

  /** Tells whether nothing is lost if it is replaced: it is not there, or is all comments. */
  public boolean setsNothing() {
    if (!Files.exists(path)) {
      return true;
    }
    try {
      return TextFile.read(path, ConfigFiles.MOST)
          .lines()
          .map(String::strip)
          .allMatch(line -> line.isEmpty() || line.startsWith("#"));
    } catch (IllegalArgumentException e) {
      // What cannot be read may be somebody's work.
      return false;
    }
  }

  /** Tells whether no file says anything yet: neither this one nor any in {@code conf.d}. */
  public boolean isFirst() {
    Path others = path.resolveSibling("conf.d");
    try (Stream<Path> files = Files.isDirectory(others) ? Files.list(others) : Stream.empty()) {
      return setsNothing() && files.allMatch(file -> new FirstConfig(file).setsNothing());
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the one that the agent itself may write, beside the main file. */
  public static FirstConfig ofAgent(Path main) {
    return new FirstConfig(main.resolveSibling("conf.d").resolve(OF_BROWSER));
  }

  /** Returns the one that counts: what a setup in the browser wrote outranks the main file. */
  public static FirstConfig inUse(Path main) {
    return ofAgent(main).setsNothing() ? new FirstConfig(main) : ofAgent(main);
  }

  /** Returns the sections that only a setup in the browser writes: where the dashboard is. */
  public String browserSections() {
    String text = isDropIn() ? TextFile.read(path, ConfigFiles.MOST) : "";
    int from = text.indexOf("\napi:");
    return from < 0 ? "" : text.substring(from);
  }

  private boolean isDropIn() {
    return path.resolveSibling("").endsWith("conf.d");
  }

  /** The agent cannot read what root has written there otherwise. */
  private void giveToAgent(Path file) throws IOException {
    Path agents = path.resolveSibling(isDropIn() ? "" : "conf.d");
    if (Files.isDirectory(agents)) {
      Files.setOwner(file, Files.getOwner(agents));
    }
  }

  /** Returns a comment by which a repeated setup knows its invitation, which works only once. */
  public static String invitationMark(String code) {
    return "# From the invitation " + Sha256.of(utf8(code.strip())).substring(0, 16) + "\n";
  }

  /** Returns a new gossip key. */
  public static String newKey() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  /** Returns where the key is kept. */
  public Path keyFile() {
    return path.resolveSibling("gossip.key");
  }

  /** Writes the key; one that was there is kept beside it. */
  public void writeKey(String key) throws IOException {
    if (Files.exists(keyFile())) {
      SafeFile.write(
          path.resolveSibling("gossip.key.old"), Files.readAllBytes(keyFile()), "rw-------");
      giveToAgent(path.resolveSibling("gossip.key.old"));
    }
    SafeFile.write(keyFile(), utf8(key + "\n"), "rw-------");
    giveToAgent(keyFile());
  }

  /**
   * Has {@code yaml} read as the agent would, then puts it in place; what was there is kept beside.
   *
   * @return whether it differs from what was there
   * @throws community.cloudy.agent.config.ConfigException if it cannot be used; nothing has changed
   */
  public boolean write(String yaml) throws IOException {
    Path checked = beside(".check");
    try {
      SafeFile.write(checked, utf8(yaml), PERMISSIONS);
      new ConfigFiles(Optional.of(checked), List.of()).load();
      return replace(yaml);
    } finally {
      Files.deleteIfExists(checked);
    }
  }

  /** Puts {@code yaml} in place unchecked; what was there is kept beside. */
  boolean replace(String yaml) throws IOException {
    boolean differs = !Files.exists(path) || !Arrays.equals(Files.readAllBytes(path), utf8(yaml));
    if (differs && Files.exists(path)) {
      put(beside(".old"), Files.readAllBytes(path));
    }
    put(path, utf8(yaml));
    return differs;
  }

  private void put(Path file, byte[] content) throws IOException {
    SafeFile.write(file, content, PERMISSIONS);
    if (isDropIn()) {
      giveToAgent(file);
    }
  }

  private Path beside(String suffix) {
    return path.resolveSibling(path.getFileName() + suffix);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
