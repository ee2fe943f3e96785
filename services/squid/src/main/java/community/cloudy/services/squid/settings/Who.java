package community.cloudy.services.squid.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.settings.Setting;
import community.cloudy.settings.Network;
import java.util.List;

/** Who may use the proxy. */
public record Who(
    @Setting(
            value =
                "Allowed client networks; 10.0.0.0/8, 192.168.0.0/16, fc00::/7 and this node if empty",
            ca =
                "Xarxes des d'on es pot fer servir el servidor intermediari; cap vol dir"
                    + " 10.0.0.0/8, 192.168.0.0/16, fc00::/7 i aquest node",
            es =
                "Redes desde las que se puede usar el proxy; ninguna significa 10.0.0.0/8,"
                    + " 192.168.0.0/16, fc00::/7 y este nodo",
            max = 200)
        List<Network> networks,
    @Setting(
            value = "Whether users must log in",
            ca = "Si cal iniciar sessió",
            es = "Si hay que iniciar sesión",
            fallback = "required")
        LoginNeed login,
    @Setting(
            value = "Allowed users; the directory and the household if logins and groups are empty",
            ca =
                "Usuaris que el poden fer servir; si no hi ha ni usuaris ni grups, el directori i la família",
            es = "Usuarios que pueden usarlo; sin usuarios ni grupos, el directorio y la familia",
            max = 500)
        List<PersonName> logins,
    @Setting(
            value = "Allowed LDAP groups",
            ca = "Grups del directori els membres dels quals el poden fer servir",
            es = "Grupos del directorio cuyos miembros pueden usarlo",
            max = 100)
        List<GroupName> groups) {
  /** The default networks. */
  public static final List<Network> USUAL =
      List.of(
          Network.COMMUNITY,
          Network.HOME_ROUTERS,
          Network.UNIQUE_LOCAL,
          Network.parse("127.0.0.0/8"),
          Network.parse("::1"));

  /** Whether people log in. */
  public enum LoginNeed {
    /** They do, as they would to the node. */
    REQUIRED,
    /** Anybody in the networks may use it. */
    NONE
  }

  /** Checks that people can be told apart where they have to be. */
  public Who {
    networks = List.copyOf(networks);
    logins = List.copyOf(logins);
    groups = List.copyOf(groups);
    if (login == LoginNeed.NONE && !(logins.isEmpty() && groups.isEmpty())) {
      throw new InvalidValueException(Message.of("proxy-list-needs-login"));
    }
  }

  /** Returns the networks, or the usual ones. */
  public List<Network> networksOrUsual() {
    return networks.isEmpty() ? USUAL : networks;
  }
}
