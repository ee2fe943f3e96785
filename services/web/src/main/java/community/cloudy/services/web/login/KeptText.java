package community.cloudy.services.web.login;

import community.cloudy.base.Message;
import community.cloudy.base.state.StateFile;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** A short text in a file that only the agent reads. */
public record KeptText(Path file) {
  private static final int MOST = 1 << 20;

  /** Returns it; empty if there is none. */
  public String read() {
    try {
      return StateFile.text(file, MOST).read();
    } catch (IOException e) {
      throw failed(Message.of("action-read"), e);
    }
  }

  /** Returns it; if there is none, what is made then. */
  public String readOr(Supplier<String> maker) {
    String text = read();
    if (text.isEmpty()) {
      text = maker.get();
      write(text);
    }
    return text;
  }

  /** Puts another in its place. */
  public void write(String text) {
    try {
      // An empty file counts as damaged.
      if (text.isEmpty()) {
        StateFile.text(file, MOST).delete();
      } else {
        StateFile.text(file, MOST).write(text);
      }
    } catch (IOException e) {
      throw failed(Message.of("action-write"), e);
    }
  }

  private ServiceException failed(Message action, IOException e) {
    return new ServiceException(
        Code.FAILED, Message.of("failed-space-or-rights", action, file, e), e);
  }
}
