package community.cloudy.containers.apps;

import community.cloudy.containers.access.AccessRule;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The node's front door, where it has one: apps stand there by name, and ask who people are. May be
 * used from any thread.
 */
public interface FrontDoor {
  /** No door: apps are reached by their ports, and have accounts of their own. */
  FrontDoor NONE =
      new FrontDoor() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public Optional<Login> login(String stack) {
          return Optional.empty();
        }

        @Override
        public Map<String, String> sites() {
          return Map.of();
        }
      };

  /**
   * What an app needs to have people log in with their account of the node.
   *
   * @param url where people open the app
   * @param issuer who answers, an address below {@code host}
   * @param host the node's own name, which containers find by themselves nowhere
   * @param client by which the app is known there
   * @param secret by which it proves itself
   * @param root what vouches for {@code host}, in PEM; empty if every program knows that
   */
  record Login(String url, String issuer, String host, String client, String secret, String root) {
    /** Shows no secret. */
    @Override
    public String toString() {
      return "Login[url=%s, issuer=%s, client=%s]".formatted(url, issuer, client);
    }
  }

  /** Tells whether people can open apps there by name now, with a padlock. */
  boolean isOpen();

  /** Tells whether people can open apps there at the node's address, on its home network. */
  default boolean servesHome() {
    return false;
  }

  /** Returns where a site opens on the home network, by the id of its service. */
  default Optional<String> homeUrl(String id) {
    return Optional.empty();
  }

  /**
   * Returns the same for one device; empty if that is not on the home network.
   *
   * @param session the device's at the dashboard; the link then signs that device in, once and
   *     within a minute
   */
  default Optional<String> homeLink(String id, Optional<String> session, InetAddress device) {
    return Optional.empty();
  }

  /** Returns the same at the {@code host} that the device has used, if that is served. */
  default Optional<String> homeLink(
      String id, Optional<String> session, InetAddress device, String host) {
    return homeLink(id, session, device);
  }

  /**
   * Returns the access rule for an audience; empty if nothing would enforce it.
   *
   * @param accounts portable references to the account that is "me"; may be none
   */
  default Optional<AccessRule> rule(Audience audience, List<String> accounts) {
    return Optional.empty();
  }

  /**
   * Returns what the app of a stack logs people in with, always the same for the same name; empty
   * if nobody vouches for the node yet. It is known there for as long as it runs.
   */
  Optional<Login> login(String stack);

  /**
   * Returns the same for a stack that is given it now. Apps know people by the issuer, so the stack
   * keeps the one that it has, whatever the node is called by now.
   *
   * @param issuer the one in the stack's files; empty if they have none
   */
  default Optional<Login> keepLogin(String stack, String issuer) {
    return login(stack);
  }

  /**
   * Returns where people open the web sites of this node by name, by the id of the service; none
   * while {@link #isOpen} is false.
   */
  Map<String, String> sites();

  /**
   * How the reverse proxy serves a site.
   *
   * @param urls its origins, without a slash at the end; the first is the one to tell people
   * @param proxy where this node reaches the proxy's HTTPS port; empty without HTTPS
   * @param pass the headers with which the node's health check passes the proxy's login
   * @param foreign whether it is another node's app, under that node's names
   * @param home its port on the home network
   */
  record Route(
      List<String> urls,
      Optional<InetSocketAddress> proxy,
      Map<String, String> pass,
      boolean foreign,
      Optional<HomePort> home) {

    /** Shows no secret. */
    @Override
    public String toString() {
      return "Route" + urls;
    }
  }

  /**
   * The origin of a site on the home network, where this node reaches it, and its origins at the
   * node's other hosts.
   */
  record HomePort(String origin, InetSocketAddress proxy, List<String> aliases) {}

  /**
   * Returns how a service of a stack is served, or will be once it runs; {@code type} is its
   * announced one.
   */
  default Optional<Route> route(String stack, String service, String type) {
    return Optional.empty();
  }

  /** Returns the single sign-on of another node's app here, which keeps that node's issuer. */
  default Optional<Login> foreignLogin(String stack) {
    return Optional.empty();
  }

  /**
   * Returns the domains of the addresses, such as {@code maria@attic.cloudy.internal}, by which a
   * stack may know people.
   */
  default Set<String> aliasDomains(String stack) {
    return Set.of();
  }

  /**
   * Returns the real addresses, by login, of the people of another node's app; empty for an app of
   * this node.
   */
  default Optional<Map<String, String>> foreignMailboxes(String stack) {
    return Optional.empty();
  }
}
