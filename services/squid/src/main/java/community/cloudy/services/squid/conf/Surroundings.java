package community.cloudy.services.squid.conf;

import community.cloudy.services.spi.blocklist.BlockedNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the file depends on besides the settings.
 *
 * @param node the node's name
 * @param run where Squid may write
 * @param door the socket at which logins are asked
 * @param user whom Squid becomes if it begins as root
 * @param java the program that runs what asks the node about logins
 * @param classes where that lies: a jar or a folder
 * @param addresses all addresses of this node
 * @param containers the networks of its containers
 * @param homes the ranges around it, besides those that are a home everywhere
 * @param parents the proxies to ask, the nearest first
 * @param federation the imported list
 * @param resolver the system's resolver settings, on one line
 * @param blocklists those that have been read
 */
public record Surroundings(
    String node,
    Path run,
    Path door,
    Optional<String> user,
    Path java,
    Path classes,
    List<String> addresses,
    List<String> containers,
    List<String> homes,
    List<Parent> parents,
    Optional<FederationList> federation,
    String resolver,
    List<BlockedNames> blocklists) {
  /** Copies the lists. */
  public Surroundings {
    addresses = List.copyOf(addresses);
    containers = List.copyOf(containers);
    homes = List.copyOf(homes);
    parents = List.copyOf(parents);
    blocklists = List.copyOf(blocklists);
  }

  /** Makes one without blocklists. */
  public Surroundings(
      String node,
      Path run,
      Path door,
      Optional<String> user,
      Path java,
      Path classes,
      List<String> addresses,
      List<String> containers,
      List<String> homes,
      List<Parent> parents,
      Optional<FederationList> federation,
      String resolver) {
    this(
        node,
        run,
        door,
        user,
        java,
        classes,
        addresses,
        containers,
        homes,
        parents,
        federation,
        resolver,
        List.of());
  }

  /**
   * Another proxy.
   *
   * @param node whose it is, for people
   * @param host its address
   * @param port where it answers
   */
  public record Parent(String node, String host, int port) {}

  /** Returns a copy with other parents. */
  public Surroundings withParents(List<Parent> others) {
    return new Surroundings(
        node,
        run,
        door,
        user,
        java,
        classes,
        addresses,
        containers,
        homes,
        others,
        federation,
        resolver,
        blocklists);
  }

  /** Returns a copy with another list of the federation. */
  public Surroundings withFederation(Optional<FederationList> other) {
    return new Surroundings(
        node,
        run,
        door,
        user,
        java,
        classes,
        addresses,
        containers,
        homes,
        parents,
        other,
        resolver,
        blocklists);
  }

  /** Returns a copy with other blocklists. */
  public Surroundings withBlocklists(List<BlockedNames> others) {
    return new Surroundings(
        node,
        run,
        door,
        user,
        java,
        classes,
        addresses,
        containers,
        homes,
        parents,
        federation,
        resolver,
        others);
  }
}
