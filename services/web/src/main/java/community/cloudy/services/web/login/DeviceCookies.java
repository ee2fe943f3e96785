package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Cookies without HTTPS. Every port of the address gets them and can set them, so each is encrypted
 * for the address of one device, and is nothing anywhere else.
 */
record DeviceCookies(Seal seal) implements Cookies {
  private static String plain(String name) {
    return name.replace(People.COOKIE, People.HOME_COOKIE);
  }

  /** Returns the value that a device keeps. */
  String close(String name, String value, InetAddress device) {
    return seal.close(value, place(name, device));
  }

  /** Reads such a value; empty if it was made for another device. */
  Optional<String> open(Asked asked, String name, String sealed) {
    return seal.open(sealed, place(name, Hosts.address(asked.from())));
  }

  private static String place(String name, InetAddress device) {
    return plain(name) + " " + device.getHostAddress();
  }

  @Override
  public Optional<String> get(Asked asked, String name) {
    return asked.cookies(plain(name)).flatMap(it -> open(asked, name, it).stream()).findFirst();
  }

  @Override
  public Answer set(Asked asked, Answer answer, String name, String value) {
    String kept = value.isEmpty() ? "; Max-Age=0" : close(name, value, Hosts.address(asked.from()));
    return answer.with("Set-Cookie", plain(name) + "=" + kept + "; Path=/; HttpOnly; SameSite=Lax");
  }

  /** Without HTTPS, the dashboard's cookie can be neither read nor deleted from here. */
  @Override
  public void logOut(People people, String session) {
    people.leaveDevice(session);
  }
}
