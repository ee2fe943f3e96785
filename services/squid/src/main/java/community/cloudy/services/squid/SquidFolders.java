package community.cloudy.services.squid;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.squid.conf.FederationList;
import community.cloudy.services.squid.conf.SquidConf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where things lie besides Squid's file: {@code work}, which is Squid's own; {@code door}, in which
 * only Squid's group finds the socket for logins.
 *
 * @param root the module's folder
 * @param user whom Squid runs as, and whose group has the same name; empty for the agent's own
 */
record SquidFolders(Path root, Optional<String> user) {
  private static final int MAX_LIST = 1 << 20;

  Path work() {
    return root.resolve("work");
  }

  Path pidFile() {
    return work().resolve(SquidConf.PID_FILE);
  }

  Path door() {
    return root.resolve("door").resolve("login.sock");
  }

  private StateFile<String> federation() {
    return StateFile.text(root.resolve("federation.txt"), MAX_LIST);
  }

  /** Makes them for whom they are for. */
  void make() {
    try {
      SafeFile.createFolder(root);
      SafeFile.createFolder(work());
      SafeFile.createFolder(door().resolveSibling(""));
      rights().passable(root);
      rights().passable(door().resolveSibling(""));
      rights().owned(work());
    } catch (IOException e) {
      throw failed(Message.of("action-create-squid-folders"), e);
    }
  }

  /** Lets Squid's group use the socket. */
  void openDoor() {
    try {
      rights().callable(door());
    } catch (IOException e) {
      throw failed(Message.of("action-open-login-socket"), e);
    }
  }

  private Rights rights() {
    return new Rights(user);
  }

  /** Returns the list of the federation that was imported, as it was. */
  Optional<FederationList> readFederation() {
    try {
      return federation().exists()
          ? Optional.of(federation().read(FederationList::parse))
          : Optional.empty();
    } catch (IOException e) {
      throw failed(Message.of("action-read-federation"), e);
    }
  }

  /** Keeps a list of the federation, or none. */
  void writeFederation(Optional<String> text) {
    try {
      if (text.isPresent()) {
        federation().write(text.get());
      } else {
        federation().delete();
      }
    } catch (IOException e) {
      throw failed(Message.of("action-write-federation"), e);
    }
  }

  private ServiceException failed(Message action, IOException e) {
    return new ServiceException(
        Code.FAILED, Message.of("failed-space-or-rights", action, root, e.toString()), e);
  }
}
