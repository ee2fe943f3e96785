package community.cloudy.services.web.settings;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.settings.Setting;
import java.util.List;
import java.util.Optional;

/**
 * Who may open a site; where nobody is named, the household: every account but tenants' and
 * friends'.
 */
public record Allowed(
    @Setting(
            value = "Allowed users; the household if logins and groups are empty",
            ca =
                "Usuaris que el poden obrir; si no hi ha ni usuaris ni grups, tots els comptes"
                    + " excepte els hostes i els amics",
            es =
                "Usuarios que pueden abrirlo; sin usuarios ni grupos, todas las cuentas salvo"
                    + " los inquilinos y los amigos",
            max = 500)
        List<PersonName> logins,
    @Setting(
            value = "Allowed LDAP groups or roles on this node",
            ca =
                "Grups del directori, o rols en aquest node, els membres dels quals el poden obrir",
            es = "Grupos del directorio, o roles en este nodo, cuyos miembros pueden abrirlo",
            max = 100)
        List<GroupName> groups) {
  /** The rule that names nobody. */
  public static final Allowed HOUSEHOLD = new Allowed(List.of(), List.of());

  /** Copies the lists, and checks that the groups can be compared. */
  public Allowed {
    logins = List.copyOf(logins);
    groups = List.copyOf(groups);
    for (GroupName group : groups) {
      if (!GroupName.ROLES.contains(group.text()) && !DN.isValidDN(group.text())) {
        throw new InvalidValueException(Message.of("group-not-a-dn", group.text()));
      }
    }
  }

  /** Tells whether somebody may open a site that is no tenant's. */
  public boolean admits(Visitor who) {
    return admits(who, Optional.empty());
  }

  /**
   * Tells whether somebody may open a site. The proxy, OpenID, the lists of sites and what a
   * standby is sent all go by this. Friends, and tenants without another role, count among the
   * household only on their own sites.
   *
   * @param tenant the login of the tenant whose site it is
   */
  public boolean admits(Visitor who, Optional<String> tenant) {
    boolean isAtHome =
        !(who.groups().contains("tenant") || who.groups().contains("friend"))
            || who.groups().contains("guest")
            || tenant.equals(Optional.of(who.login()));
    return (logins.isEmpty() && groups.isEmpty() && isAtHome)
        || logins.stream().anyMatch(login -> who.isNamedBy(login.text()))
        || groups.stream()
            .filter(group -> isAtHome || !group.text().equals("guest"))
            .anyMatch(group -> who.groups().stream().anyMatch(had -> holds(group.text(), had)));
  }

  /**
   * Tells whether who is in {@code had} is in {@code group}: spelled in another way, or as a role.
   */
  private static boolean holds(String group, String had) {
    if (GroupName.ROLES.contains(group)) {
      return GroupName.ROLES.indexOf(had) >= GroupName.ROLES.indexOf(group);
    }
    try {
      return DN.equals(group, had);
    } catch (LDAPException e) {
      return false;
    }
  }
}
