package community.cloudy.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Text files as people's programs save them: UTF-8, UTF-16 with its mark, or Latin-1 as Windows
 * extends it. Line ends are {@code \n} once read.
 */
public final class TextFile {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  // Of what Windows adds to Latin-1: the euro, quotes and dashes. Its letters are in no file here.
  private static final String ADDED = "\u20ac\u2018\u2019\u201c\u201d\u2013\u2014";
  // Accented letters of DOS are these signs in Latin-1, where they never follow a letter.
  private static final String LETTERS_OF_DOS = "\u00a1\u00a2\u00a3\u00a4";

  private TextFile() {}

  /**
   * Reads all of {@code file}.
   *
   * @throws IllegalArgumentException if it cannot be read, has more than {@code limit} bytes or is
   *     no text; the message says which, and begins with "it" or what is wrong
   */
  public static String read(Path file, int limit) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(limit + 1);
      if (bytes.length > limit) {
        throw new InvalidValueException(Message.of("too-many-bytes", limit));
      }
      return text(bytes);
    } catch (NoSuchFileException e) {
      throw new InvalidValueException(Message.of("no-such-file"), e);
    } catch (AccessDeniedException e) {
      throw new InvalidValueException(Message.of("part-permission-denied"), e);
    } catch (IOException e) {
      throw new InvalidValueException(Message.from(e), e);
    }
  }

  /**
   * Returns the text that {@code bytes} mean.
   *
   * @throws IllegalArgumentException if that is not sure; the message begins with "it"
   */
  public static String text(byte[] bytes) {
    String text = decoded(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new InvalidValueException(Message.of("not-a-text-file"));
    }
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /**
   * Returns {@link #text} for a reader that reports an {@code IOException}. No message holds
   * content, so it suits secrets.
   */
  public static String decode(byte[] bytes) throws IOException {
    try {
      return text(bytes);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static String decoded(byte[] bytes) {
    try {
      if (begins(bytes, 0xef, 0xbb, 0xbf)) {
        return strict(StandardCharsets.UTF_8, bytes, 3);
      } else if (begins(bytes, 0xff, 0xfe)) {
        return strict(StandardCharsets.UTF_16LE, bytes, 2);
      } else if (begins(bytes, 0xfe, 0xff)) {
        return strict(StandardCharsets.UTF_16BE, bytes, 2);
      }
      return strict(StandardCharsets.UTF_8, bytes, 0);
    } catch (CharacterCodingException e) {
      return latin(bytes);
    }
  }

  private static boolean begins(byte[] bytes, int... mark) {
    for (int i = 0; i < mark.length; i++) {
      if (i >= bytes.length || (bytes[i] & 0xff) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  private static String strict(Charset charset, byte[] bytes, int from)
      throws CharacterCodingException {
    ByteBuffer rest = ByteBuffer.wrap(bytes, from, bytes.length - from);
    return charset.newDecoder().decode(rest).toString();
  }

  private static String latin(byte[] bytes) {
    // What UTF-8 cannot read beside what it can is a file of two encodings.
    String asUtf8 = new String(bytes, StandardCharsets.UTF_8);
    if (asUtf8.chars().anyMatch(c -> c >= 0x80 && c != 0xfffd)) {
      int bad = asUtf8.indexOf(0xfffd);
      throw new InvalidValueException(Message.of("mixed-encoding", line(asUtf8, bad)));
    }
    String text = new String(bytes, WINDOWS);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isAdded = c > 0xff || (c >= 0x80 && c < 0xa0);
      boolean isOfDos =
          LETTERS_OF_DOS.indexOf(c) >= 0 && i > 0 && Character.isLetter(text.charAt(i - 1));
      if (isOfDos || (isAdded && ADDED.indexOf(c) < 0)) {
        throw new InvalidValueException(Message.of("unknown-encoding", line(text, i)));
      }
    }
    return text;
  }

  private static long line(String text, int at) {
    return 1 + text.substring(0, at).chars().filter(c -> c == '\n').count();
  }
}
