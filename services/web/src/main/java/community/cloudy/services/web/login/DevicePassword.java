package community.cloudy.services.web.login;

import community.cloudy.services.web.caddy.Guard;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A device's password as a program has sent it.
 *
 * @param status with which the door is told to let it pass: what becomes of {@code Authorization}
 * @param forApp what that header then holds
 */
record DevicePassword(String password, int status, String forApp) {
  private static final String BASIC = "Basic ";

  /**
   * Finds it in a header of its own, which the door also makes of a path; or as the password of
   * HTTP's basic scheme, where the app's own password may follow after a {@code +}.
   */
  static Optional<DevicePassword> of(Asked asked) {
    String own = asked.header(Guard.DEVICE);
    return own.isEmpty()
        ? ofBasic(asked)
        : Optional.of(new DevicePassword(own, Guard.AS_IT_IS, ""));
  }

  static Optional<DevicePassword> ofBasic(Asked asked) {
    String[] basic = basic(asked.header("Authorization")).split(":", 2);
    if (basic.length < 2) {
      return Optional.empty();
    }
    String[] passwords = basic[1].split("\\+", 2);
    return Optional.of(
        passwords.length == 1
            ? new DevicePassword(passwords[0], Guard.WITHOUT_LOGIN, "")
            : new DevicePassword(
                passwords[0],
                Guard.WITH_LOGIN,
                BASIC
                    + Base64.getEncoder()
                        .encodeToString(
                            (basic[0] + ":" + passwords[1])
                                .getBytes(StandardCharsets.ISO_8859_1))));
  }

  /** Byte for byte: which encoding they are in is between the program and the app. */
  private static String basic(String header) {
    try {
      return header.regionMatches(true, 0, BASIC, 0, BASIC.length())
          ? new String(
              Base64.getDecoder().decode(header.substring(BASIC.length()).strip()),
              StandardCharsets.ISO_8859_1)
          : "";
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  @Override
  public String toString() {
    return "DevicePassword";
  }
}
