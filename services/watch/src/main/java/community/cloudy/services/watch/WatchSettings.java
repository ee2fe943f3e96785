package community.cloudy.services.watch;

import community.cloudy.services.spi.settings.AlertAddress;
import community.cloudy.services.spi.settings.Setting;
import java.util.List;

/** What a person can set of the watch. */
public record WatchSettings(
    @Setting(
            value = "Neighbours that tell you when this box goes silent; up to three nodes",
            ca = "Veïns que us avisen quan aquest equip deixa de respondre; fins a tres nodes",
            es = "Vecinos que le avisan cuando este equipo deja de responder; hasta tres nodos",
            max = 128)
        List<String> watchers,
    @Setting(
            value =
                "Where they tell you: mail, ntfy or a web address; where your alerts go if none is named",
            ca =
                "On us avisen: correu, ntfy o una adreça web; on van les vostres alertes si no se n’indica cap",
            es =
                "Dónde le avisan: correo, ntfy o una dirección web; adonde van sus alertas si no se indica ninguna")
        List<AlertAddress> to,
    @Setting(
            value = "Watches every node that asks, without waiting for your yes",
            ca = "Vigila tots els nodes que ho demanen, sense esperar el vostre sí",
            es = "Vigila todos los nodos que lo piden, sin esperar su aprobación",
            fallback = "false")
        boolean everybody) {
  private static final int MOST_WATCHERS = 3;

  /** Checks how many are asked. */
  public WatchSettings {
    watchers = watchers.stream().map(String::strip).distinct().toList();
    if (watchers.size() > MOST_WATCHERS) {
      throw new IllegalArgumentException("must name three watchers at most");
    }
  }
}
