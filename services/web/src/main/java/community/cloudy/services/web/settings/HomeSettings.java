package community.cloudy.services.web.settings;

import community.cloudy.services.spi.settings.Setting;
import community.cloudy.settings.Network;
import java.util.List;

/** Whether apps open at the node's own address, without DNS and without HTTPS, and for whom. */
public record HomeSettings(
    @Setting(
            value =
                "Open apps at this node's address on the home network, behind its login; not encrypted",
            ca =
                "Obre les aplicacions a l’adreça d’aquest node a la xarxa de casa, amb el seu inici de sessió; sense xifrar",
            es =
                "Abrir las aplicaciones en la dirección de este nodo en la red de casa, con su inicio de sesión; sin cifrar",
            fallback = "false")
        boolean enabled,
    @Setting(
            value =
                "The home networks; by default the private subnet of this node's address, without the router",
            ca =
                "Les xarxes de casa; per defecte, la subxarxa privada de l’adreça d’aquest node, sense el router",
            es =
                "Las redes de casa; por defecto, la subred privada de la dirección de este nodo, sin el router",
            max = 16)
        List<Network> networks,
    @Setting(
            value =
                "Sites that may get forms of unknown origin; each must have its own CSRF protection",
            ca =
                "Els llocs que poden rebre formularis d’origen desconegut; cadascun ha de tenir protecció pròpia contra CSRF",
            es =
                "Los sitios que pueden recibir formularios de origen desconocido; cada uno debe tener protección propia contra CSRF",
            max = 128)
        List<String> nullOrigin) {
  static final HomeSettings OFF = new HomeSettings(false, List.of(), List.of());

  /** Copies the lists. */
  public HomeSettings {
    networks = List.copyOf(networks);
    nullOrigin = List.copyOf(nullOrigin);
  }
}
