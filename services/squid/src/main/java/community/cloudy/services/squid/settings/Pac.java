package community.cloudy.services.squid.settings;

import community.cloudy.services.spi.settings.Setting;
import java.util.List;

/** How browsers find the proxy by themselves. */
public record Pac(
    @Setting(
            value = "Port that serves proxy.pac and wpad.dat, such as 3129; 0 disables it",
            ca =
                "El port on els navegadors baixen proxy.pac i wpad.dat, com ara 3129; 0 vol dir"
                    + " cap",
            es =
                "El puerto donde los navegadores bajan proxy.pac y wpad.dat, como 3129; 0"
                    + " significa ninguno",
            fallback = "0",
            max = 65535)
        int port,
    @Setting(
            value = "Destinations that bypass the proxy, in addition to the community's networks",
            ca =
                "Llocs on els navegadors van sense el servidor, a més de les xarxes de la"
                    + " comunitat",
            es =
                "Sitios a los que los navegadores van sin el proxy, además de las redes de la"
                    + " comunidad",
            max = 500)
        List<Place> direct) {
  /** Copies the list. */
  public Pac {
    direct = List.copyOf(direct);
  }
}
