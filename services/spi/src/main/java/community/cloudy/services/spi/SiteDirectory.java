package community.cloudy.services.spi;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A running module that serves web sites, and can list them for a person. */
public interface SiteDirectory {
  /**
   * A site, and the address at which a browser opens it.
   *
   * @param id under which it is announced, or would be; empty if unknown
   */
  record SiteLink(String title, String url, String id) {}

  /** Returns the sites that {@code who} may open; quick, and never blocks. */
  List<SiteLink> sitesOf(People.Visitor who);

  /** Returns the private sites of stopped stacks, without an address, and whom each would admit. */
  default Map<SiteLink, Predicate<People.Visitor>> stoppedSites() {
    return Map.of();
  }

  /** Returns those that open without a login; quick, and never blocks. */
  default List<SiteLink> publicSites() {
    return List.of();
  }
}
