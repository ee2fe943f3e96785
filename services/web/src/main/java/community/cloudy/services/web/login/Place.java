package community.cloudy.services.web.login;

import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.settings.Allowed;
import java.util.Optional;

/**
 * A name at which a site stands.
 *
 * @param title of the site, for people
 * @param base the node's own name above it, by which apps tell people apart
 * @param login where people log in; from outside there may be no such name
 * @param allowed who may open it; empty for everybody
 * @param tenant the login of the tenant whose site it is
 * @param id of the site; empty for another node's
 */
public record Place(
    String title,
    String host,
    String base,
    Optional<String> login,
    Optional<Allowed> allowed,
    Optional<String> tenant,
    String id) {
  /** Makes one of another node. */
  public Place(
      String title,
      String host,
      String base,
      Optional<String> login,
      Optional<Allowed> allowed,
      Optional<String> tenant) {
    this(title, host, base, login, allowed, tenant, "");
  }

  /** Returns the same site at another name. */
  Place at(String name, String above, Optional<String> loginName) {
    return new Place(title, name, above, loginName, allowed, tenant, id);
  }

  /** Tells whether somebody's login counts here: without a rule, the household's do. */
  public boolean admits(Visitor who) {
    return allowed.orElse(Allowed.HOUSEHOLD).admits(who, tenant);
  }
}
