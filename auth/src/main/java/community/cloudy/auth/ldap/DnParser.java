package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Distinguished names (RFC 4514), compared without case by the SDK. */
final class DnParser {
  private DnParser() {}

  /** Reads DNs, and leaves out what is none. */
  static Set<DN> parseAll(Set<String> texts) {
    return texts.stream().flatMap(it -> parse(it).stream()).collect(Collectors.toSet());
  }

  /** Reads a DN; empty if it is none, or the empty one. */
  static Optional<DN> parse(String text) {
    try {
      return Optional.of(new DN(text)).filter(dn -> !dn.isNullDN());
    } catch (LDAPException e) {
      return Optional.empty();
    }
  }
}
