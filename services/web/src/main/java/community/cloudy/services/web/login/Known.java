package community.cloudy.services.web.login;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import community.cloudy.services.spi.People.Visitor;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What apps are told of somebody. */
public record Known(Visitor who, String node) {
  private static final String ROLE = "cloudy-";
  private static final Pattern POSING =
      Pattern.compile(
          "(?i)(?<![\\w.-])" + ROLE + "(admin|operator|viewer|tenant|guest|friend)(?![\\w.-])");

  /**
   * Returns their groups by short names; that of a role here begins with {@code cloudy-}, and an
   * LDAP group with such a name is left out.
   */
  public List<String> groups() {
    return who.groups().stream().flatMap(Known::shortName).distinct().sorted().toList();
  }

  private static Stream<String> shortName(String group) {
    if (!group.contains("=")) {
      return Stream.of(ROLE + group);
    }
    try {
      // A comma would make two groups of one.
      return Stream.ofNullable(new DN(group).getRDN())
          .map(RDN::getAttributeValues)
          .map(values -> values[0].replace(',', ' '))
          .filter(name -> !posesAsRole(name));
    } catch (LDAPException e) {
      return Stream.empty();
    }
  }

  /** Apps may ignore case and accents, and split the list at other signs than commas. */
  private static boolean posesAsRole(String name) {
    String plain =
        Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("[\\p{M}\\p{Cf}]", "");
    return POSING.matcher(plain).find();
  }

  /**
   * Returns what tells them apart in apps that want an address; the node's mail relay forwards to
   * their real one. That is never told, because apps hand an account to whoever comes with its
   * address.
   */
  public String email() {
    // An LDAP login may be an address that its owner chose, such as somebody else's alias.
    boolean isAlias =
        isOwnEmail() || (node.endsWith(".internal") && who.login().endsWith("@" + node));
    return isAlias ? who.login().replace(' ', '.').replace('@', '=') + "@" + node : who.login();
  }

  /** Tells whether the node made that address, so that nobody else has it. */
  public boolean isOwnEmail() {
    return !who.login().contains("@");
  }
}
