package community.cloudy.services.bind.named;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.bind.master.Content;
import community.cloudy.services.bind.master.ImportedZone;
import community.cloudy.services.bind.master.MasterFile;
import community.cloudy.services.bind.settings.DomainName;
import community.cloudy.services.bind.settings.IncludeSettings;
import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Serial;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/**
 * The site's own files in the language of BIND. They are read where they lie and never written. One
 * that cannot be used is replaced by its last good copy. Without one it is left out, as is a record
 * that a zone file of theirs cannot have.
 *
 * @param used by the setting that names them: {@code options}, {@code internal}, {@code external}
 * @param repaired what is read in the place of zone files that BIND refuses
 * @param leftOut what is not used, and why
 * @param lastGood where the copy of each is kept, by the same setting
 */
public record OwnFiles(
    Map<String, Path> used,
    Map<Path, String> repaired,
    List<Problem> leftOut,
    Map<String, Path> lastGood) {
  private static final int MAX_FILE = 64 << 20;
  private static final Pattern NAMED = Pattern.compile("\\b(?:file|include)\\s+\"([^\"]+)\"");

  /** Copies them. */
  public OwnFiles {
    used = Map.copyOf(used);
    lastGood = Map.copyOf(lastGood);
    repaired = Map.copyOf(repaired);
    leftOut = List.copyOf(leftOut);
  }

  private static Map<String, Path> named(IncludeSettings settings) {
    Map<String, Path> named = new TreeMap<>();
    settings.options().ifPresent(file -> named.put("options", file));
    settings.internal().ifPresent(file -> named.put("internal", file));
    settings.external().ifPresent(file -> named.put("external", file));
    return named;
  }

  /** Returns those that are there. */
  public static OwnFiles of(IncludeSettings settings) {
    return of(named(settings), Map.of());
  }

  /** Returns the same, with the copies in {@code folder} for those that are missing or emptied. */
  public static OwnFiles of(IncludeSettings settings, Path folder) {
    Map<String, Path> lastGood = named(settings);
    lastGood.replaceAll(
        (key, file) ->
            folder.resolve(
                key + "-" + Sha256.of(file.toString().getBytes(StandardCharsets.UTF_8))));
    return of(named(settings), lastGood);
  }

  private static OwnFiles of(Map<String, Path> named, Map<String, Path> lastGood) {
    OwnFiles own = new OwnFiles(named, Map.of(), List.of(), lastGood);
    for (Map.Entry<String, Path> file : named.entrySet()) {
      try {
        check(file.getValue());
        if (file.getValue().toFile().length() == 0 && own.unusedCopy(file.getKey()).isPresent()) {
          own = own.replacing(file.getKey(), Message.of("input-empty", file.getValue()));
        }
      } catch (IllegalArgumentException e) {
        own = own.replacing(file.getKey(), Message.from(e));
      }
    }
    return own;
  }

  private Optional<Path> unusedCopy(String key) {
    return Optional.ofNullable(lastGood.get(key))
        .filter(it -> Files.exists(it) && !used.containsValue(it));
  }

  /** Returns the same with a file's last good copy in its place, or else without it. */
  private OwnFiles replacing(String key, Message why) {
    Optional<Path> copy = unusedCopy(key);
    Map<String, Path> others = new TreeMap<>(used);
    others.remove(key);
    copy.ifPresent(it -> others.put(key, it));
    List<Problem> all = new ArrayList<>(leftOut);
    all.add(
        new Problem(
            "/include/" + key,
            copy.map(it -> Instant.ofEpochSecond(it.toFile().lastModified() / 1000))
                .map(at -> Message.of("include-last-good", at, why))
                .orElse(why)));
    return new OwnFiles(others, repaired, all, lastGood);
  }

  /** Keeps a copy of each, once BIND has accepted them. */
  public void keepCopies() {
    lastGood.forEach(
        (key, copy) ->
            Optional.ofNullable(used.get(key))
                .map(OwnFiles::content)
                .filter(it -> it.length > 0)
                .ifPresent(it -> LastGood.keep(copy, it, MAX_FILE)));
  }

  private static void check(Path file) {
    Conf.path(file);
    if (!Files.isReadable(file) || !Files.isRegularFile(file)) {
      throw new InvalidValueException(Message.of("include-unreadable", file));
    }
  }

  /**
   * Returns the same without the one that BIND complains of.
   *
   * @param complaint the checker's
   * @return empty if it is about none of them
   */
  public Optional<OwnFiles> without(String complaint) {
    for (Map.Entry<String, Path> file : used.entrySet()) {
      if (complaint.contains(file.getValue().toString())
          || complaint.contains(copy(file.getKey()))) {
        return Optional.of(replacing(file.getKey(), Message.uncoded(complaint)));
      }
    }
    // BIND blames the main file for one that ends within a statement.
    return used.entrySet().stream()
        .filter(
            it ->
                complaint.contains(ConfigFiles.MAIN + ":")
                    && differsFromCopy(it.getKey(), it.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .findFirst()
        .map(key -> replacing(key, Message.uncoded(complaint)));
  }

  private boolean differsFromCopy(String key, Path file) {
    return unusedCopy(key).filter(it -> !Arrays.equals(content(it), content(file))).isPresent();
  }

  /** Returns the same with something else that is wrong with them. */
  public OwnFiles and(String pointer, String why) {
    List<Problem> all = new ArrayList<>(leftOut);
    all.add(new Problem(pointer, Message.uncoded(why)));
    return new OwnFiles(used, repaired, all, lastGood);
  }

  /**
   * Returns the same with zone files in which is only what BIND takes.
   *
   * @param refused by the name of their zone
   * @param folder from which BIND goes where they say no whole path
   * @param self the address of this node's server
   * @return empty if there is nothing more to repair
   */
  public Optional<OwnFiles> repaired(Map<String, Path> refused, Path folder, InetAddress self) {
    Map<Path, String> all = new TreeMap<>(repaired);
    List<Problem> problems = new ArrayList<>(leftOut);
    refused.forEach(
        (zone, file) -> {
          if (Files.isReadable(file) && !all.containsKey(file)) {
            Name name = new DomainName(zone).name();
            Content content = MasterFile.read(file.toString(), each -> text(folder, each), name);
            Zone.Primary good = ImportedZone.of(content, name, View.BOTH, self);
            all.put(file, ImportedZone.text(good, new Serial(good.serial())));
            content
                .leftOut()
                .forEach(line -> problems.add(new Problem("/include", Message.uncoded(line))));
          }
        });
    return all.size() == repaired.size()
        ? Optional.empty()
        : Optional.of(new OwnFiles(used, all, problems, lastGood));
  }

  private static Optional<String> text(Path folder, String file) {
    try {
      return Optional.of(TextFile.read(folder.resolve(file), MAX_FILE));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns what is read in the place of the site's files, by its name below the version's folder.
   * Of most there is nothing.
   */
  Map<String, String> copies(Path folder) {
    Map<String, String> copies = new TreeMap<>();
    for (Map.Entry<String, Path> one : used.entrySet()) {
      String text = text(folder, one.getValue().toString()).orElse("");
      if (lastGood.containsValue(one.getValue())) {
        // named may not read it where it is kept.
        copies.put(copy(one.getKey()), text);
      }
      for (Map.Entry<Path, String> zone : repaired.entrySet()) {
        String name = "own/" + zone.getKey().toString().substring(1).replace('/', '-');
        if (text.contains('"' + zone.getKey().toString() + '"')) {
          text = text.replace(zone.getKey().toString(), folder.resolve(name).toString());
          copies.put(name, zone.getValue());
          copies.put(copy(one.getKey()), text);
        }
      }
    }
    return copies;
  }

  private static String copy(String key) {
    return "own/" + key + ".conf";
  }

  /** Returns where named finds each, given its {@link #copies}. */
  Map<String, Path> included(Path folder, Map<String, String> copies) {
    Map<String, Path> included = new TreeMap<>(used);
    included.replaceAll(
        (key, file) -> copies.containsKey(copy(key)) ? folder.resolve(copy(key)) : file);
    return included;
  }

  /**
   * Returns what changes whenever any of these files does, or one that they name.
   *
   * @param folder from which BIND goes where they say no whole path
   * @param more other files that count
   */
  String digest(Path folder, Collection<Path> more) {
    MessageDigest digest = Sha256.begin();
    Set<Path> seen = new HashSet<>(more);
    more.forEach(file -> digest.update(content(file)));
    Deque<Path> next = new ArrayDeque<>(new TreeMap<>(used).values());
    while (!next.isEmpty()) {
      Path file = next.remove();
      if (seen.add(file)) {
        byte[] content = content(file);
        digest.update(content);
        Matcher named = NAMED.matcher(new String(content, StandardCharsets.ISO_8859_1));
        while (named.find()) {
          next.add(folder.resolve(named.group(1)).normalize());
        }
      }
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 8);
  }

  private static byte[] content(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_FILE);
    } catch (IOException e) {
      // Not there, or not for us: whether BIND can read it is for BIND to say.
      return new byte[0];
    }
  }
}
