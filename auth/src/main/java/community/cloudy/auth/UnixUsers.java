package community.cloudy.auth;

import java.io.IOException;
import java.nio.file.FileSystems;

/** The machine's own users. They call by the unix socket, and own tokens under their unix names. */
final class UnixUsers {
  private UnixUsers() {}

  /** Tells whether that is root or the agent's user. */
  static boolean isAdmin(String name) {
    return name.equals("root") || name.equals(System.getProperty("user.name"));
  }

  static boolean exists(String name) {
    try {
      // The lookup takes any number for a user id.
      return LocalUsers.isName(name)
          && FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name)
              != null;
    } catch (IOException e) {
      return false;
    }
  }
}
