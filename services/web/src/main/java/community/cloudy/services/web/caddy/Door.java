package community.cloudy.services.web.caddy;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What Caddy is to do.
 *
 * @param bases the names of the node, below which those of its sites stand
 * @param sites behind them
 * @param dashboard the node's own, which stands at the names of the node themselves
 * @param publicPage what the whole community offers, for who comes by the node's address
 * @param guard who is asked about requests; none means that all pass
 * @param outside what people open from the Internet
 * @param listen addresses; none means all
 * @param certificates files with a certificate and its key each
 * @param folder for what Caddy is controlled by
 * @param isRecent whether this Caddy is 2.8 at least, which lets streams go on while it reads
 *     another configuration
 * @param carried sites of other nodes that this one answers for
 * @param maintenance which sites are closed for an update or a restore
 * @param down the labels of sites that were served before, and have no container now
 * @param home what opens at the node's address on the home network; needs a guard
 */
public record Door(
    List<Base> bases,
    List<Site> sites,
    Optional<Site> dashboard,
    Optional<ServiceEndpoint> publicPage,
    Optional<Guard> guard,
    Outside outside,
    List<String> listen,
    int httpPort,
    int httpsPort,
    List<Path> certificates,
    Path folder,
    boolean isRecent,
    List<Carried> carried,
    MaintenancePage maintenance,
    List<String> down,
    Optional<Home> home) {
  /** Makes one that answers for no other node. */
  public Door(
      List<Base> bases,
      List<Site> sites,
      Optional<Site> dashboard,
      Optional<ServiceEndpoint> publicPage,
      Optional<Guard> guard,
      Outside outside,
      List<String> listen,
      int httpPort,
      int httpsPort,
      List<Path> certificates,
      Path folder,
      boolean isRecent) {
    this(
        bases,
        sites,
        dashboard,
        publicPage,
        guard,
        outside,
        listen,
        httpPort,
        httpsPort,
        certificates,
        folder,
        isRecent,
        List.of(),
        MaintenancePage.NONE,
        List.of(),
        Optional.empty());
  }

  /** Copies the lists. */
  public Door {
    bases = List.copyOf(bases);
    down = List.copyOf(down);
    sites = List.copyOf(sites);
    carried = List.copyOf(carried);
    listen = List.copyOf(listen);
    certificates = List.copyOf(certificates);
  }

  /**
   * A name of the node.
   *
   * @param isSecure whether there is a certificate for it and all one step below
   */
  public record Base(String name, boolean isSecure) {
    /** Returns where people open what stands at {@code label} below it, or at itself if empty. */
    public String url(String label, int httpPort, int httpsPort) {
      String host = label.isEmpty() ? name : label + "." + name;
      int port = isSecure ? httpsPort : httpPort;
      boolean usual = port == (isSecure ? 443 : 80);
      return (isSecure ? "https://" : "http://") + host + (usual ? "" : ":" + port) + "/";
    }
  }

  /** Returns where people open a site, at the first name that is secure if one is. */
  public String url(Site site) {
    return first().url(site.labels().get(0), httpPort, httpsPort);
  }

  /** Returns where people log in on the home network, if apps open there. */
  public Optional<String> homeUrl() {
    return home.map(it -> it.network().origin(httpPort) + "/");
  }

  /** Returns the node's name in the community's zone, which comes after a domain of its own. */
  public Base own() {
    return bases.get(bases.size() - 1);
  }

  /** Returns the name of the node that people are told. */
  public Base first() {
    return bases.stream().filter(Base::isSecure).findFirst().orElse(bases.get(0));
  }
}
