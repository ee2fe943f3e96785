package community.cloudy.agent.invite;

import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.UserMatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Settings that a new node takes over from the node that invites it.
 *
 * @param ldap values by their keys below {@code auth.ldap}
 * @param revokers as in {@code discovery.revokers}
 */
public record SharedSettings(Map<String, String> ldap, List<String> revokers) {
  /** None that names a file: the inviter must not make the new node read one. */
  private static final Set<String> LDAP_KEYS =
      Set.of("start_tls", "allow_plain", "user_filter", "user_dn", "group_base");

  /** Nothing to take over. */
  public static final SharedSettings NONE = new SharedSettings(Map.of(), List.of());

  /** Drops the keys that are not passed on. */
  public SharedSettings {
    ldap = new TreeMap<>(ldap);
    ldap.keySet().retainAll(LDAP_KEYS);
    revokers = List.copyOf(revokers);
  }

  /** Returns those of a node, as far as they differ from the defaults. */
  public static SharedSettings of(Optional<LdapConfig> directory, Set<String> revokers) {
    return new SharedSettings(
        directory.map(SharedSettings::values).orElse(Map.of()),
        revokers.stream().sorted().toList());
  }

  private static Map<String, String> values(LdapConfig ldap) {
    Map<String, String> values = new TreeMap<>();
    if (ldap.security().startTls()) {
      values.put("start_tls", "true");
    }
    if (ldap.security().allowPlain()) {
      values.put("allow_plain", "true");
    }
    if (ldap.users() instanceof UserMatch.ByDn dn) {
      values.put("user_dn", dn.pattern());
    } else if (ldap.users() instanceof UserMatch.ByFilter filter
        && !filter.equals(UserMatch.ByFilter.UID)) {
      values.put("user_filter", filter.pattern());
    }
    ldap.groupBase().ifPresent(base -> values.put("group_base", base));
    return values;
  }
}
