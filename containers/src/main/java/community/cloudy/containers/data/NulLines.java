package community.cloudy.containers.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Splits what {@code find} prints with {@code \0} after each file. */
public final class NulLines {
  private NulLines() {}

  /** Gives {@code each} the bytes of every line, with its NUL. */
  public static void read(InputStream in, Consumer<byte[]> each) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] buffer = new byte[1 << 16];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      int from = 0;
      for (int end = end(buffer, 0, read); end < read; end = end(buffer, from, read)) {
        line.write(buffer, from, end + 1 - from);
        each.accept(line.toByteArray());
        line.reset();
        from = end + 1;
      }
      line.write(buffer, from, read - from);
    }
  }

  private static int end(byte[] buffer, int from, int limit) {
    int at = from;
    while (at < limit && buffer[at] != 0) {
      at++;
    }
    return at;
  }
}
