package community.cloudy.containers.backup.repository;

import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.NulLines;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fingerprint of each large folder, from what restic compares too: the names, inodes, times and
 * sizes of all that is below it.
 *
 * @param all by path; none if any folder could not be read
 */
public record Folders(Map<String, Folder> all) {
  public static final Folders NONE = new Folders(Map.of());

  private static final int FEWEST_ENTRIES = 20;
  private static final int MOST_KEPT = 50_000;

  /** Restic matches each file against each of them. */
  private static final int MOST_SKIPPED = 300;

  /** Restic takes patterns, and Docker only UTF-8. */
  private static final Pattern LITERAL =
      Pattern.compile("[ -~\\x80-\\xff&&[^*?\\[\\\\]]{1,300}(?<! )");

  /**
   * One of them.
   *
   * @param path one character for each byte
   */
  public record Folder(String path, String inode, long entries, String fingerprint) {
    public String text() {
      return new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private boolean isLiteral() {
      return LITERAL.matcher(path).matches() && text().indexOf(0xfffd) < 0;
    }
  }

  private static final class Open {
    private final String[] words;
    private final MessageDigest digest = Sha256.begin();
    private long entries;

    Open(String line) {
      words = line.split(" ", 6);
    }
  }

  /**
   * Walks these folders of a helper container.
   *
   * @param mark files that are newer than this one count as changed, since a write through a
   *     mapping may not have moved their time again
   */
  public static Folders in(Carrier carrier, List<String> roots, Optional<String> mark)
      throws IOException {
    List<String> find = carrier.find(roots);
    // The list of such a file's pieces may not fit into the heap, so restic is left to do all.
    find.addAll(List.of("-size", "+50G", "-exec", "false", "{}", "+", "-o"));
    mark.ifPresent(
        it -> find.addAll(List.of("-type", "f", "-newer", it, "-printf", "n%d %p\\0", "-o")));
    find.addAll(List.of("-printf", "%y%d %i %D:%C@ %T@ %s %p\\0"));
    AtomicBoolean isWhole = new AtomicBoolean();
    try (InputStream listing =
        carrier.output(
            find,
            result -> {
              isWhole.set(result.exitCode() == 0);
              return new ExecResult(0, "", "", false);
            })) {
      Folders found = read(listing);
      return isWhole.get() ? found : NONE;
    }
  }

  /**
   * Reads lines of type and depth, inode, device and change time, time, size and path; a folder's
   * come after it.
   */
  static Folders read(InputStream listing) throws IOException {
    Map<String, Folder> all = new HashMap<>();
    Deque<Open> way = new ArrayDeque<>();
    NulLines.read(
        listing,
        line -> {
          int depth = 0;
          for (int at = 1; line[at] != ' '; at++) {
            depth = 10 * depth + line[at] - '0';
          }
          close(way, depth, all);
          if (line[0] == 'd') {
            way.push(new Open(new String(line, 0, line.length - 1, StandardCharsets.ISO_8859_1)));
          }
          if (!way.isEmpty()) {
            way.getFirst().digest.update(line);
            way.getFirst().entries++;
          }
        });
    close(way, 0, all);
    return new Folders(all);
  }

  private static void close(Deque<Open> way, int depth, Map<String, Folder> all) {
    while (way.size() > depth) {
      Open it = way.pop();
      Folder folder = new Folder(it.words[5], it.words[1], it.entries, Sha256.end(it.digest));
      if (it.entries >= FEWEST_ENTRIES && (all.size() < MOST_KEPT || way.size() < 3)) {
        all.put(folder.path(), folder);
      }
      if (!way.isEmpty()) {
        way.getFirst().digest.update(folder.fingerprint().getBytes(StandardCharsets.US_ASCII));
        way.getFirst().entries += it.entries;
      }
    }
  }

  /** Returns so many of them at most. */
  public Folders largest(int count) {
    return new Folders(bySize().limit(count).collect(Collectors.toMap(Folder::path, it -> it)));
  }

  private Stream<Folder> bySize() {
    return all.values().stream().sorted(Comparator.comparingLong(Folder::entries).reversed());
  }

  /** Returns how many files and folders are below one; none for a small one. */
  public long entries(String path) {
    return all.containsKey(path) ? all.get(path).entries() : 0;
  }

  /** Returns the largest folders in which nothing has changed since, none inside another. */
  public List<Folder> unchangedSince(Folders before) {
    List<Folder> same = new ArrayList<>();
    bySize()
        .filter(it -> it.equals(before.all.get(it.path())) && it.isLiteral())
        .forEachOrdered(
            it -> {
              if (same.size() < MOST_SKIPPED
                  && same.stream().noneMatch(outer -> it.path().startsWith(outer.path() + "/"))) {
                same.add(it);
              }
            });
    return same;
  }
}
