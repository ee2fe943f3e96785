package community.cloudy.services.peerstreamer;

import community.cloudy.base.SafeFile;
import community.cloudy.services.peerstreamer.segments.Door;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Films that everybody may watch who has their link. A file for each link names its film.
 * Thread-safe.
 */
final class FilmLinks implements Listener.Handler {
  private static final Pattern LINK = Pattern.compile(Door.FILMS + "([0-9a-f]{32})\\.mp4");
  private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{0,18})-([0-9]{0,18})");

  /** Players ask on for more; a slow one holds a thread for no longer than this takes. */
  private static final long PIECE = 4 << 20;

  private final Path folder;
  private final Path films;
  private final RandomGenerator random;

  /** The other threads of the port are for live video. */
  private final Semaphore viewers = new Semaphore(6);

  FilmLinks(Path folder, Path films, RandomGenerator random) {
    this.folder = folder;
    this.films = films;
    this.random = random;
  }

  /** Returns the paths of the links, by film. */
  synchronized Map<String, String> all() {
    Map<String, String> all = new TreeMap<>();
    for (String token : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
      film(token).ifPresent(film -> all.put(film, Door.FILMS + token + ".mp4"));
    }
    return all;
  }

  private Optional<String> film(String token) {
    try {
      return Optional.of(Files.readString(folder.resolve(token)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Gives a film a link, unless it has one. */
  synchronized void share(String film) {
    byte[] token = new byte[16];
    random.nextBytes(token);
    try {
      if (!all().containsKey(film)) {
        SafeFile.createFolder(folder);
        SafeFile.write(
            folder.resolve(HexFormat.of().formatHex(token)),
            film.getBytes(StandardCharsets.UTF_8),
            "rw-------");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the link of a film, if it has one. */
  synchronized void unshare(String film) {
    Matcher link = LINK.matcher(all().getOrDefault(film, ""));
    try {
      if (link.matches()) {
        Files.delete(folder.resolve(link.group(1)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void answer(Exchange exchange) throws IOException {
    Matcher link = LINK.matcher(exchange.path());
    Optional<Path> film =
        (link.matches() ? film(link.group(1)) : Optional.<String>empty())
            .map(films::resolve)
            .filter(Files::isRegularFile);
    if (film.isEmpty()) {
      exchange.answer(404, "This link leads to no film any more.");
    } else if (!viewers.tryAcquire()) {
      exchange
          .with("Retry-After", "2")
          .answer(503, "Too many are watching. Try again in a moment.");
    } else {
      try (FileChannel file = FileChannel.open(film.get())) {
        send(exchange, file);
      } finally {
        viewers.release();
      }
    }
  }

  /** Phones play nothing of which they cannot ask for parts (RFC 9110, 14). */
  private static void send(Exchange exchange, FileChannel file) throws IOException {
    long size = file.size();
    Matcher range = RANGE.matcher(exchange.field("Range").orElse(""));
    boolean isPart = range.matches() && !(range.group(1) + range.group(2)).isEmpty();
    long from = 0;
    long end = size;
    if (isPart) {
      boolean isTail = range.group(1).isEmpty();
      from =
          isTail
              ? Math.max(0, size - Long.parseLong(range.group(2)))
              : Long.parseLong(range.group(1));
      end =
          Math.min(
              size,
              isTail || range.group(2).isEmpty()
                  ? from + PIECE
                  : Long.parseLong(range.group(2)) + 1);
      if (from >= end) {
        exchange.with("Content-Range", "bytes */" + size).answer(416);
        return;
      }
      exchange.with("Content-Range", "bytes %d-%d/%d".formatted(from, end - 1, size));
    }
    WritableByteChannel out =
        Channels.newChannel(
            exchange.answer(
                isPart ? 206 : 200,
                Map.of(
                    "Content-Type",
                    "video/mp4",
                    "Accept-Ranges",
                    "bytes",
                    "X-Content-Type-Options",
                    "nosniff"),
                end - from));
    for (long at = from; at < end && at < file.size() && !exchange.isHead(); ) {
      at += file.transferTo(at, end - at, out);
    }
  }
}
