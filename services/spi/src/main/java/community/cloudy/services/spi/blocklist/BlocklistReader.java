package community.cloudy.services.spi.blocklist;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.process.Command;
import community.cloudy.settings.Hosts;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns a blocklist into a file for a program. Names pass one at a time; coreutils sort them,
 * outside the agent's heap.
 */
final class BlocklistReader {
  static final int MAX_NAMES = 2_000_000;
  private static final int MAX_LINE = 8192;

  /**
   * Names are written in sorted runs of this length. Squid reads sorted names fastest, but each run
   * makes a chain in its splay tree, which version 5 frees by recursion.
   */
  private static final int RUN = 25_000;

  private static final Pattern ADDRESS =
      Pattern.compile("[0-9.]+|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(%\\w+)?");
  private static final Pattern COMMENT = Pattern.compile("^\\s*[!;\\[].*|(^|\\s)#.*|(?<!#)# .*");
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern WILDCARD = Pattern.compile("^(\\*?\\.|\\|\\|)|\\^(\\$important)?$");

  private int names;
  private int skipped;

  /** How many names were read, and how many lines were not understood. */
  record Counts(int names, int skipped) {}

  private BlocklistReader() {}

  /** Writes {@code target}, and throws if the input is no blocklist, such as a login page. */
  static Counts convert(InputStream list, Path target, BlocklistFormat format) throws IOException {
    BlocklistReader reader = new BlocklistReader();
    Path reversed = Path.of(target + ".reversed");
    try {
      try (Writer out = Files.newBufferedWriter(reversed)) {
        reader.read(decoded(list), out);
      }
      if (reader.names <= reader.skipped) {
        throw new InvalidValueException(Message.of("blocklist-not-names"));
      }
      sort(reversed);
      int runs = 1 + reader.names / RUN;
      try (Writer out = Files.newBufferedWriter(target)) {
        out.write(format.header());
        for (int run = 0; run < runs; run++) {
          writeRun(reversed, out, format, run, runs);
        }
      }
      return new Counts(reader.names, reader.skipped);
    } finally {
      Files.deleteIfExists(reversed);
    }
  }

  private static Reader decoded(InputStream list) throws IOException {
    InputStream in = new BufferedInputStream(list);
    in.mark(1);
    boolean isUtf16 = in.read() >= 0xfe;
    in.reset();
    return new BufferedReader(
        new InputStreamReader(in, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
  }

  private void read(Reader in, Writer out) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c >= 0; c = in.read()) {
      if (c == '\n' || c == '\r') {
        take(line, out);
        line.setLength(0);
      } else if (line.length() == MAX_LINE) {
        throw new InvalidValueException(Message.of("blocklist-not-names"));
      } else if (c != 0xfeff) {
        line.append(Character.isSpaceChar(c) ? ' ' : (char) c);
      }
    }
    take(line, out);
  }

  private void take(CharSequence line, Writer out) throws IOException {
    String text = COMMENT.matcher(line).replaceFirst("").strip();
    if (text.isEmpty()) {
      return;
    }
    List<String> words = List.of(SPACE.split(text, -1));
    boolean isHosts = words.size() > 1 && ADDRESS.matcher(words.get(0)).matches();
    List<String> found =
        (isHosts ? words.stream().skip(1) : Stream.of(text))
            .flatMap(BlocklistReader::name)
            .toList();
    // Hosts files begin with localhost and the like.
    skipped += found.isEmpty() && !isHosts ? 1 : 0;
    for (String name : found) {
      if (++names > MAX_NAMES) {
        throw new InvalidValueException(Message.of("blocklist-too-long", MAX_NAMES));
      }
      out.write(reverse("." + name) + "\n");
    }
  }

  private static Stream<String> name(String word) {
    try {
      return Stream.of(Hosts.name(WILDCARD.matcher(word).replaceAll("")))
          .filter(
              it ->
                  it.contains(".")
                      && !it.endsWith(".localdomain")
                      && !ADDRESS.matcher(it).matches());
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  /** Squid refuses a name beside a domain that covers it. Reversed and sorted, it follows that. */
  private static void writeRun(Path reversed, Writer out, BlocklistFormat format, int run, int runs)
      throws IOException {
    try (BufferedReader in = Files.newBufferedReader(reversed)) {
      String kept = ".";
      int count = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (!line.startsWith(kept)) {
          kept = line;
          if (count++ % runs == run) {
            out.write(format.lines().apply(reverse(line).substring(1)));
          }
        }
      }
    }
  }

  private static String reverse(String text) {
    return new StringBuilder(text).reverse().toString();
  }

  private static void sort(Path file) throws IOException {
    String name = file.toAbsolutePath().toString();
    List<String> command = List.of("/usr/bin/sort", "-S", "16M", "-T", ".", "-o", name, name);
    Command.Result result =
        Command.run(
            command, Map.of("LC_ALL", "C"), file.resolveSibling("."), Duration.ofMinutes(10), 1024);
    if (!result.succeeded()) {
      throw new IOException(result.errors().strip());
    }
  }
}
