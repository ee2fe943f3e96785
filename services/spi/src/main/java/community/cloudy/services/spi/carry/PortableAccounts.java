package community.cloudy.services.spi.carry;

import community.cloudy.services.spi.People;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes accounts along with an app to another node. Found by {@code ModuleContext.find};
 * thread-safe.
 */
public interface PortableAccounts {
  /** Returns the active local accounts. Their only group is their role. */
  List<People.Visitor> localAccounts();

  /**
   * Returns the active local accounts with these ids, with their verifiers, and the profiles of
   * those and of such LDAP accounts. To be kept secret.
   */
  String export(Set<String> ids);

  /** Returns an empty set of another node's accounts, which keeps its files in {@code folder}. */
  Imported imported(Path folder);

  /** Another node's accounts. Their sessions are their own, and mean nothing to this node. */
  interface Imported extends AutoCloseable {
    /**
     * Replaces all. Sessions go on, unless their account is gone or has another password or role.
     *
     * @throws IOException if they cannot be read or stored; then nobody can log in
     */
    void replace(String exported) throws IOException;

    /** Returns their login; it is another after each {@link #replace}. */
    People people();

    /** Returns them. */
    List<People.Visitor> accounts();

    /** Returns where their mail goes, by login; empty for those who have no address. */
    default Map<String, String> mailboxes() {
      return Map.of();
    }

    /** Tells whether one of them logs in by typing that name. */
    boolean has(String typed);

    /** Returns the logins whose only second factor is a passkey, which is bound to a host name. */
    List<String> passkeyOnly();

    /**
     * Sets the password of an account for testing the login, and returns its name. It is not
     * listed.
     */
    String testAccount(String password);

    @Override
    void close();
  }
}
