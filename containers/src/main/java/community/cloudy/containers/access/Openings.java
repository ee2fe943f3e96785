package community.cloudy.containers.access;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * What of a private stack may be reached without the node's login. Neither a clone nor a later
 * stack of the same name inherits it.
 *
 * @param ownLogin the services whose sites the home networks open with the app's own login alone
 */
public record Openings(Set<String> ownLogin) {
  /** No exceptions. */
  public static final Openings NONE = new Openings(Set.of());

  /** Copies the set. */
  public Openings {
    ownLogin = Collections.unmodifiableSortedSet(new TreeSet<>(ownLogin));
  }

  /** Returns them with that choice made or taken back for a service. */
  public Openings withOwnLogin(String service, boolean chosen) {
    Set<String> next = new TreeSet<>(ownLogin);
    boolean unused = chosen ? next.add(service) : next.remove(service);
    return new Openings(next);
  }
}
