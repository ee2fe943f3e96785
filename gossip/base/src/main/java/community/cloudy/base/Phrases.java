package community.cloudy.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.BufferUnderflowException;
import java.nio.CharBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The English phrases by code, from every {@code META-INF/cloudy/phrases.json}: the core's in this
 * jar, and those of modules and plug-ins. Thread-safe.
 */
public final class Phrases {
  private static final String FILE = "META-INF/cloudy/phrases.json";
  private static final int MAX_BYTES = 1 << 20;
  private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();
  private static final Map<String, String> VIEW = Collections.unmodifiableMap(KNOWN);

  static {
    load(Phrases.class.getClassLoader());
  }

  private Phrases() {}

  /** Returns the phrases by code, with <code>{}</code> for each value. */
  public static Map<String, String> all() {
    return VIEW;
  }

  /**
   * Adds the phrases of a plug-in. It cannot reword a code that is already known.
   *
   * @throws UncheckedIOException if a file is not a JSON object of strings
   */
  public static void load(ClassLoader loader) {
    try {
      for (URL file : Collections.list(loader.getResources(FILE))) {
        try (InputStream in = file.openStream()) {
          parse(new String(in.readNBytes(MAX_BYTES), UTF_8)).forEach(KNOWN::putIfAbsent);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Reads a flat object by hand, because this jar has no JSON library and commands start cold. */
  static Map<String, String> parse(String json) throws IOException {
    CharBuffer in = CharBuffer.wrap(json, json.startsWith("\ufeff") ? 1 : 0, json.length());
    Map<String, String> found = new HashMap<>();
    try {
      next(in, "{");
      boolean hasMore = next(in, "\"}") == '"';
      while (hasMore) {
        String code = restOfString(in);
        next(in, ":");
        next(in, "\"");
        found.put(code, restOfString(in));
        hasMore = next(in, ",}") == ',' && next(in, "\"") == '"';
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException(
          FILE + " is not a JSON object of strings in UTF-8, at character " + in.position(), e);
    }
    return found;
  }

  private static char next(CharBuffer in, String allowed) {
    char found = in.get();
    while (Character.isWhitespace(found)) {
      found = in.get();
    }
    if (allowed.indexOf(found) < 0) {
      throw new IllegalArgumentException("expected one of " + allowed);
    }
    return found;
  }

  private static String restOfString(CharBuffer in) {
    StringBuilder text = new StringBuilder();
    for (char one = in.get(); one != '"'; one = in.get()) {
      text.append(one == '\\' ? escaped(in) : one);
    }
    return text.toString();
  }

  private static char escaped(CharBuffer in) {
    String kinds = "\"\\/bfnrt";
    char kind = next(in, kinds + "u");
    if (kind != 'u') {
      return "\"\\/\b\f\n\r\t".charAt(kinds.indexOf(kind));
    }
    char[] digits = new char[4];
    in.get(digits);
    return (char) HexFormat.fromHexDigits(new String(digits));
  }
}
