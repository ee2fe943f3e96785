package community.cloudy.services.bind.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.settings.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The zone of what the community announces. */
public record CatalogueSettings(
    @Setting(
            value = "Serve DNS names for the community's nodes and services",
            ca = "Si els nodes i serveis de la comunitat tenen noms",
            es = "Si los nodos y servicios de la comunidad tienen nombres",
            fallback = "true")
        boolean enabled,
    @Setting(
            value = "Zone for these names",
            ca = "La zona que conté els noms",
            es = "La zona que contiene los nombres",
            fallback = "cloudy.internal",
            max = 240)
        DomainName zone,
    @Setting(
            value = "Also serve the zone outside the community's networks",
            ca = "Si també la veuen els de fora de les xarxes de la comunitat",
            es = "Si también la ven los de fuera de las redes de la comunidad",
            fallback = "false")
        boolean external,
    @Setting(
            value = "Time to live (TTL), from 1s to 1d",
            ca = "Quant de temps els altres poden guardar una resposta, de 1s a 1d",
            es = "Cuánto tiempo los demás pueden guardar una respuesta, de 1s a 1d",
            fallback = "30s")
        Duration ttl,
    @Setting(
            value =
                "A zone of the community's own domain that is delegated to this server, for publicly trusted certificates",
            ca =
                "Una zona del domini de la comunitat delegada a aquest servidor, per a certificats de confiança pública",
            es =
                "Una zona del dominio de la comunidad delegada a este servidor, para certificados de confianza pública",
            max = 120)
        Optional<DomainName> publicZone,
    @Setting(
            value = "The host names to which that zone is delegated, such as ns1.example.org",
            ca =
                "Els noms dels servidors als quals es delega aquesta zona, com ara ns1.example.org",
            es = "Los nombres de los servidores a los que se delega esa zona, como ns1.example.org")
        List<DomainName> publicNameservers) {

  /** Checks the time and the public zone. */
  public CatalogueSettings {
    publicNameservers = List.copyOf(publicNameservers);
    if (publicZone.isPresent()) {
      if (!enabled || publicZone.get().equals(zone)) {
        throw new InvalidValueException(Message.of("public-zone-needs-catalogue"));
      }
      // Inside the zone, a node of that name could take over the server's address.
      if (publicNameservers.isEmpty()
          || publicNameservers.stream()
              .anyMatch(it -> it.name().subdomain(publicZone.get().name()))) {
        throw new InvalidValueException(Message.of("public-zone-needs-servers"));
      }
    }
    if (ttl.toSeconds() < 1 || ttl.compareTo(Duration.ofDays(1)) > 0) {
      throw new InvalidValueException(Message.of("ttl-bounds"));
    }
  }
}
