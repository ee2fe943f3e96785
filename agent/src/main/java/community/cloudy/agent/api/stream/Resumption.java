package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Query;
import community.cloudy.base.Message;
import community.cloudy.base.RunningHash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Drops the start of a download that its client has already. A download is made anew each time, so
 * that start is compared by its hash.
 */
public final class Resumption extends OutputStream {
  /** The form of the query parameter. */
  public static final String FORM = "[1-9][0-9]{0,17}-[0-9a-f]{64}";

  /** Its description. */
  public static final String DOC =
      "Resumes a download: how many bytes have come, a hyphen, and their SHA-256. 409 if they differ now.";

  private final OutputStream out;
  private final RunningHash skipped = new RunningHash();
  private final String expected;
  private long left;

  private Resumption(String after, OutputStream out) {
    String[] parts = after.split("-", 2);
    left = Long.parseLong(parts[0]);
    expected = parts[1];
    this.out = out;
  }

  /** Returns what writes the rest; {@code after} has the {@link #FORM}. */
  public static Download.Making of(Optional<String> after, Download.Making whole) {
    if (after.isEmpty()) {
      return whole;
    }
    if (!after.get().matches(FORM)) {
      throw Query.refusal("after", Message.of("download-after-form"));
    }
    return out -> {
      Resumption rest = new Resumption(after.get(), out);
      whole.write(rest);
      if (rest.left > 0) {
        throw changed();
      }
    };
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int skip = (int) Math.min(left, length);
    skipped.add(bytes, from, skip);
    if (skip > 0 && skip == left && !skipped.hex().equals(expected)) {
      throw changed();
    }
    left -= skip;
    out.write(bytes, from + skip, length - skip);
  }

  private static ApiException changed() {
    return new ApiException(ProblemCode.CONFLICT, Message.of("download-changed"));
  }
}
