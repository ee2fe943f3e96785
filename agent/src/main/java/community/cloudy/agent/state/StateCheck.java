package community.cloudy.agent.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateEntry;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds damaged files by the inventory. It reads the disk at each call, and changes nothing. */
public record StateCheck(Inventory inventory) {
  /** A larger file is left to its reader, because the agent's heap is small. */
  static final int MAX_BYTES = 4 << 20;

  /** Not a mapper, which a node without modules or containers need not load. */
  private static final JsonFactory PARSERS = new JsonFactory();

  /** Returns the checked files that exist or have a good copy, by relative path. */
  public SortedMap<Path, StateEntry> files() {
    SortedMap<Path, StateEntry> all = inventory.checkedIn(inventory.root());
    all.putAll(inventory.checkedIn(inventory.root().resolve(GoodCopies.FOLDER)));
    return all;
  }

  /** Returns the relative paths of damaged or closed files, apart from caches. */
  public SortedSet<Path> damaged() {
    return damaged(files());
  }

  /** Does the same with {@link #files} that were listed already. */
  public SortedSet<Path> damaged(SortedMap<Path, StateEntry> files) {
    SortedSet<Path> names = new TreeSet<>();
    files.forEach(
        (name, entry) -> {
          if (entry.kind() != StateEntry.Kind.CACHE && isDamaged(name, entry)) {
            names.add(name);
          }
        });
    Path root = inventory.root().normalize();
    ClosedFiles.damagedIn(root).forEach(it -> names.add(root.relativize(it)));
    return names;
  }

  /** Returns an issue for each of those. */
  public List<Issue> issues(Instant now) {
    return issues(damaged(), now);
  }

  List<Issue> issues(SortedSet<Path> damaged, Instant now) {
    return damaged.stream()
        .map(name -> Issue.failing("state " + name, evidence(name), now).withFix(remedy(name)))
        .toList();
  }

  /** Returns the first damage with which the agent does not start, and how to repair it. */
  public Optional<Message> damagedIdentity() {
    return files().entrySet().stream()
        .filter(
            it ->
                it.getValue().kind() == StateEntry.Kind.IDENTITY
                    && isDamaged(it.getKey(), it.getValue()))
        .map(it -> Message.join(" ", List.of(evidence(it.getKey()), remedy(it.getKey()))))
        .findFirst();
  }

  Message evidence(Path name) {
    return Message.of("state-damaged", inventory.root().resolve(name));
  }

  /** Says how to repair a damaged file. */
  public Message remedy(Path name) {
    GoodCopies copies = new GoodCopies(inventory);
    if (inventory.entryOf(name).filter(it -> copies.has(name, it)).isPresent()) {
      long copied = copies.of(name).toFile().lastModified();
      return Message.of("state-fix-restore", Instant.ofEpochSecond(copied / 1000), name);
    }
    return GoodCopies.canReset(name)
        ? Message.of("state-fix-reset", name)
        : Message.of("state-fix-backup");
  }

  boolean isDamaged(Path name, StateEntry entry) {
    Path file = inventory.root().resolve(name);
    GoodCopies copies = new GoodCopies(inventory);
    try {
      if (Files.size(file) > MAX_BYTES) {
        return false;
      }
      byte[] content = SafeFile.read(file, MAX_BYTES);
      // Running every reader each minute would keep an idle node busy.
      boolean isSuspect =
          WatchedFolder.of(file).map(it -> it.wasRefused(name)).orElse(true)
              || !copies.isCurrent(name);
      return isSuspect ? !isIntact(name, entry, content) : !hasForm(name, entry, content);
    } catch (NoSuchFileException e) {
      return entry.required() && Files.exists(copies.of(name));
    } catch (IOException e) {
      return true;
    }
  }

  boolean isIntact(Path name, StateEntry entry, byte[] content) {
    return hasForm(name, entry, content)
        && !WatchedFolder.of(inventory.root())
            .map(it -> it.refuses(name, content))
            .orElseGet(() -> new GoodCopies(inventory).hasRefusal(name, content));
  }

  private boolean hasForm(Path name, StateEntry entry, byte[] content) {
    String text = new String(content, StandardCharsets.ISO_8859_1);
    return text.indexOf(0) < 0
        && switch (entry.form()) {
          case JSON -> isJson(content);
          case PEM ->
              text.contains("-----END ")
                  && text.lastIndexOf("-----") > text.lastIndexOf("-----END ");
          case LINES -> !new GoodCopies(inventory).copy(name).isCutTo(content);
          case TEXT, UNCHECKED -> true;
        };
  }

  private static boolean isJson(byte[] content) {
    try (JsonParser parser = PARSERS.createParser(content)) {
      JsonToken first = parser.nextToken();
      parser.skipChildren();
      return first != null && first.isStructStart();
    } catch (IOException e) {
      return false;
    }
  }
}
