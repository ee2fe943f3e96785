package community.cloudy.base;

import java.io.IOException;
import java.io.InputStream;

/** A stream that fails once more has come than may. What is skipped counts too. */
public final class BoundedInput extends InputStream {
  private final InputStream in;
  private final String refusal;
  private long left;

  /** Lets {@code most} bytes pass. */
  public BoundedInput(InputStream in, long most) {
    this(in, most, "it has more than " + most + " bytes");
  }

  /** Lets {@code most} bytes pass; {@code refusal} is the message of the failure after them. */
  public BoundedInput(InputStream in, long most, String refusal) {
    this.in = in;
    this.refusal = refusal;
    left = most;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int read = in.read(buffer, offset, length);
    left -= Math.max(0, read);
    if (left < 0) {
      throw new IOException(refusal);
    }
    return read;
  }

  @Override
  public int available() throws IOException {
    return in.available();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
