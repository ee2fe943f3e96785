package community.cloudy.services.squid.settings;

import community.cloudy.services.spi.blocklist.Domain;
import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.web.Source;
import java.util.List;

/**
 * Where people may go by the proxy. Never to this node's loopback addresses, to link-local ones or
 * to its containers, whatever is set here.
 */
public record Destinations(
    @Setting(
            value = "Allowed destinations; all if empty",
            ca = "Els únics llocs on es pot anar; cap vol dir tots",
            es = "Los únicos sitios a los que se puede ir; ninguno significa todos",
            max = 1000)
        List<Place> allow,
    @Setting(
            value = "Blocked destinations, which override allowed ones",
            ca = "Llocs on no es pot anar, encara que estiguin permesos",
            es = "Sitios a los que no se puede ir, aunque estén permitidos",
            max = 5000)
        List<Place> deny,
    @Setting(
            value =
                "Allow access to home networks: this node's own subnets, 192.168.0.0/16 and 172.16.0.0/12",
            ca =
                "Si es pot anar a les adreces de les cases: les subxarxes d'aquest node, 192.168.0.0/16 i 172.16.0.0/12",
            es =
                "Si se puede ir a las direcciones de las casas: las subredes de este nodo, 192.168.0.0/16 y"
                    + " 172.16.0.0/12",
            fallback = "false")
        boolean homes,
    @Setting(
            value = "Allowed destination ports; 80, 443 and 1025-65535 if empty",
            ca = "Ports on es pot anar; cap vol dir 80, 443 i 1025-65535",
            es = "Puertos a los que se puede ir; ninguno significa 80, 443 y 1025-65535",
            max = 100)
        List<Ports> ports,
    @Setting(
            value = "Ports allowed for CONNECT tunnels; 443 if empty",
            ca = "Ports cap on es poden fer túnels; cap vol dir 443",
            es = "Puertos a los que se pueden hacer túneles; ninguno significa 443",
            max = 100)
        List<Ports> connectPorts,
    @Setting(
            value = "Allowed ports on this node; 80 and 443 if empty",
            ca = "Ports d'aquest mateix node on es pot anar; cap vol dir 80 i 443",
            es = "Puertos de este mismo nodo a los que se puede ir; ninguno significa 80 y 443",
            max = 100)
        List<Ports> ownPorts,
    @Setting(
            value = "Blocklist URLs or files, as domain lists or in hosts file format",
            ca = "Llistes de bloqueig per URL o fitxer, amb dominis o en format hosts",
            es = "Listas de bloqueo por URL o archivo, con dominios o en formato hosts",
            max = 16)
        List<Source> blocklists,
    @Setting(
            value = "Domains that are never blocked by a blocklist, including their subdomains",
            ca = "Excepcions: dominis que cap llista no bloqueja, amb els seus subdominis",
            es = "Excepciones: dominios que ninguna lista bloquea, con sus subdominios",
            max = 1000)
        List<Domain> blocklistExceptions) {

  /** Fills in what is usual. */
  public Destinations {
    allow = List.copyOf(allow);
    deny = List.copyOf(deny);
    blocklists = List.copyOf(blocklists);
    blocklistExceptions = List.copyOf(blocklistExceptions);
    ports = orUsual(ports, "80", "443", "1025-65535");
    connectPorts = orUsual(connectPorts, "443");
    ownPorts = orUsual(ownPorts, "80", "443");
  }

  private static List<Ports> orUsual(List<Ports> set, String... usual) {
    return set.isEmpty() ? List.of(usual).stream().map(Ports::new).toList() : List.copyOf(set);
  }
}
