package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchResultEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the groups somebody is in, directly or by way of other groups: those the entry names
 * ({@code memberOf}), those that hold its DN ({@code groupOfNames}, {@code groupOfUniqueNames}) or
 * its name ({@code posixGroup}), and its primary group. One search a level of nesting and {@value
 * #CHUNK} groups; no group is looked at twice, so cycles end. Thread-safe.
 */
final class GroupSearch {
  static final int MAX_DEPTH = 8;
  static final int MAX_GROUPS = 500;
  private static final int CHUNK = 25;
  private static final int MIN_SID_BYTES = 12;
  private static final Logger log = LoggerFactory.getLogger(GroupSearch.class);

  private final String base;

  GroupSearch(String base) {
    this.base = base;
  }

  /**
   * What was found.
   *
   * @param groups their DNs
   * @param whole whether that is all; what is missing can only mean a lower role
   */
  record Membership(Set<DN> groups, boolean whole) {
    Set<String> names() {
      return groups.stream().map(DN::toString).collect(Collectors.toSet());
    }

    String describe() {
      String some = groups.size() == 1 ? "1 group" : groups.size() + " groups";
      return whole ? some : some + ", and more that are not looked at";
    }
  }

  /** Returns the groups that the entry itself names, for where they cannot be searched. */
  static Membership namedBy(EntryAuthenticator.Found person) {
    return new Membership(Set.copyOf(named(person)), false);
  }

  private static List<DN> named(EntryAuthenticator.Found person) {
    return person.memberOf().stream().flatMap(name -> DnParser.parse(name).stream()).toList();
  }

  /**
   * Returns the SID of the primary group in Active Directory, usually Domain Users. Neither {@code
   * memberOf} nor {@code member} shows it: it is the person's SID with another last number.
   */
  static Optional<String> primarySid(SearchResultEntry entry) {
    byte[] own = entry.getAttributeValueBytes("objectSid");
    Integer group = entry.getAttributeValueAsInteger("primaryGroupID");
    if (own == null || group == null || own.length < MIN_SID_BYTES) {
      return Optional.empty();
    }
    HexFormat hex = HexFormat.of();
    return Optional.of(
        hex.formatHex(own, 0, own.length - Integer.BYTES)
            + hex.toHexDigits(Integer.reverseBytes(group)));
  }

  Membership of(Lease lease, EntryAuthenticator.Found person) throws LDAPException {
    Set<DN> all = new LinkedHashSet<>();
    List<DN> level = new ArrayList<>();
    named(person).forEach(group -> add(group, all, level));
    if (person.primarySid().isPresent()) {
      lease.nameOf(person.primarySid().get()).ifPresent(group -> add(group, all, level));
    }
    for (SearchResultEntry group : search(lease, directly(person))) {
      add(group.getParsedDN(), all, level);
    }
    int depth = 1;
    while (!level.isEmpty() && depth < MAX_DEPTH) {
      List<DN> above = new ArrayList<>();
      for (int i = 0; i < level.size(); i += CHUNK) {
        List<DN> chunk = level.subList(i, Math.min(i + CHUNK, level.size()));
        for (SearchResultEntry group : search(lease, holding(chunk))) {
          add(group.getParsedDN(), all, above);
        }
      }
      level.clear();
      level.addAll(above);
      depth++;
    }
    boolean whole = level.isEmpty() && all.size() < MAX_GROUPS;
    if (!whole) {
      log.info(
          "Groups are nested too deep or too many login={} groups={}", person.login(), all.size());
    }
    return new Membership(all, whole);
  }

  private static void add(DN group, Set<DN> all, List<DN> level) {
    if (all.size() < MAX_GROUPS && all.add(group)) {
      level.add(group);
    }
  }

  private List<SearchResultEntry> search(Lease lease, Filter filter) throws LDAPException {
    return lease.below(base, filter, MAX_GROUPS, "1.1");
  }

  private static Filter directly(EntryAuthenticator.Found person) {
    List<Filter> names =
        Stream.concat(
                person.uids().stream().map(uid -> Filter.createEqualityFilter("memberUid", uid)),
                person.gid().stream().map(gid -> Filter.createEqualityFilter("gidNumber", gid)))
            .toList();
    return Filter.createORFilter(
        holding(List.of(person.dn())),
        Filter.createANDFilter(isA("posixGroup"), Filter.createORFilter(names)));
  }

  // Each with its object class, which directories index, so that no attribute without an index
  // makes them look at every entry.
  private static Filter holding(Collection<DN> members) {
    return Filter.createORFilter(
        Filter.createANDFilter(
            Filter.createORFilter(isA("groupOfNames"), isA("groupOfMembers"), isA("group")),
            any("member", members)),
        Filter.createANDFilter(isA("groupOfUniqueNames"), any("uniqueMember", members)));
  }

  private static Filter isA(String objectClass) {
    return Filter.createEqualityFilter("objectClass", objectClass);
  }

  private static Filter any(String attribute, Collection<DN> members) {
    return Filter.createORFilter(
        members.stream().map(dn -> Filter.createEqualityFilter(attribute, dn.toString())).toList());
  }
}
