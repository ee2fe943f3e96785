package community.cloudy.containers.access;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What of a private stack may be reached without the node's login. Neither a clone nor a later
 * stack of the same name inherits it.
 *
 * @param ownLogin the services whose sites the home networks open with the app's own login alone
 * @param ports the ports that stay open to the network, each as {@link #port} writes it
 * @param undecided whether it was private under an earlier release, which left its ports open: they
 *     stay so until an admin decides
 * @param revision counts how often an admin has changed them
 */
public record Openings(Set<String> ownLogin, Set<String> ports, boolean undecided, long revision) {
  /** No exceptions. */
  public static final Openings NONE = new Openings(Set.of(), Set.of(), false, 0);

  /** Those of a stack whose rules are from an earlier release. */
  public static final Openings UNDECIDED = new Openings(Set.of(), Set.of(), true, 0);

  /** Copies the sets. */
  public Openings {
    ownLogin = Collections.unmodifiableSortedSet(new TreeSet<>(ownLogin));
    ports = Collections.unmodifiableSortedSet(new TreeSet<>(ports));
  }

  /** Names a port by the container's side, which stays when it is published elsewhere. */
  public static String port(String service, String containerPort, String protocol) {
    return service + ":" + containerPort + "/" + protocol;
  }

  /** Returns them with that choice made or taken back for a service. */
  public Openings withOwnLogin(String service, boolean chosen) {
    Set<String> next = new TreeSet<>(ownLogin);
    boolean unused = chosen ? next.add(service) : next.remove(service);
    return new Openings(next, ports, undecided, revision + 1);
  }

  /** Returns them with other open ports. */
  public Openings withPorts(Set<String> open, boolean stillUndecided) {
    return new Openings(ownLogin, open, stillUndecided, revision + 1);
  }

  /** An exception ends when its site is opened to everybody, and does not return with a rule. */
  Openings within(Set<String> privateServices) {
    return privateServices.isEmpty()
        ? new Openings(Set.of(), Set.of(), false, revision)
        : new Openings(both(ownLogin, privateServices), ports, undecided, revision);
  }

  /** A newer backup, such as a standby node gets, can end exceptions but make none. */
  Openings updatedBy(Openings saved) {
    return saved.revision <= revision
        ? this
        : new Openings(
            both(ownLogin, saved.ownLogin),
            both(ports, saved.ports),
            undecided && saved.undecided,
            saved.revision);
  }

  private static Set<String> both(Set<String> one, Set<String> other) {
    return one.stream().filter(other::contains).collect(Collectors.toSet());
  }
}
