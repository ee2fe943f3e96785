package community.cloudy.containers.backup.archive;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Names of files as texts. A name may be any bytes, and some of old disks and cameras are no UTF-8:
 * each byte that is none becomes a character for private use, from which it comes back.
 */
public final class RawName {
  /** What no name in UTF-8 has: {@code PRIVATE} and the byte. */
  private static final int PRIVATE = 0xef00;

  private RawName() {}

  /** Returns the text of a name. */
  public static String read(byte[] name) {
    String whole = new String(name, StandardCharsets.UTF_8);
    if (whole.indexOf('\ufffd') < 0) {
      return whole;
    }
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < name.length; ) {
      byte[] next = Arrays.copyOfRange(name, at, Math.min(name.length, at + length(name[at])));
      String one = new String(next, StandardCharsets.UTF_8);
      boolean sound = Arrays.equals(one.getBytes(StandardCharsets.UTF_8), next);
      text.append(sound ? one : (char) (PRIVATE | (name[at] & 0xff)));
      at += sound ? next.length : 1;
    }
    return text.toString();
  }

  /** Returns how many bytes a character has that begins so. */
  private static int length(byte first) {
    int bits = first & 0xff;
    return bits < 0xc0 ? 1 : bits < 0xe0 ? 2 : bits < 0xf0 ? 3 : 4;
  }

  /** Returns the name that {@link #read} made a text of. */
  public static byte[] bytes(String text) {
    ByteArrayOutputStream name = new ByteArrayOutputStream();
    text.codePoints()
        .forEach(
            point -> {
              if (isByte(point)) {
                name.write(point & 0xff);
              } else {
                name.writeBytes(Character.toString(point).getBytes(StandardCharsets.UTF_8));
              }
            });
    return name.toByteArray();
  }

  /** Tells whether a name is no UTF-8. */
  public static boolean isOdd(String text) {
    return text.codePoints().anyMatch(RawName::isByte);
  }

  /** Returns the text as programs have it that only know UTF-8. */
  public static String known(String text) {
    return isOdd(text)
        ? text.codePoints()
            .map(point -> isByte(point) ? 0xfffd : point)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
        : text;
  }

  private static boolean isByte(int point) {
    return point >= (PRIVATE | 0x80) && point <= (PRIVATE | 0xff);
  }
}
