package community.cloudy.services.bind.master;

import java.util.stream.Stream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;

/** Finds full names that were written without their final dot, and so had the origin added. */
final class ForgottenDots {
  private static final Name REVERSE_V4 = Name.fromConstantString("in-addr.arpa.");
  private static final Name REVERSE_V6 = Name.fromConstantString("ip6.arpa.");

  private ForgottenDots() {}

  /** Returns a warning for each. */
  static Stream<String> in(Record record, Name origin) {
    // No host is named in a reverse zone, but an alias may lead there (RFC 2317).
    boolean hostsAreElsewhere =
        (origin.subdomain(REVERSE_V4) || origin.subdomain(REVERSE_V6))
            && !(record instanceof CNAMERecord);
    return Stream.concat(
            Stream.of(record.getName()).filter(it -> repeats(it, origin)),
            targets(record).filter(it -> hostsAreElsewhere || repeats(it, origin)))
        .filter(it -> it.subdomain(origin) && it.labels() > origin.labels() + 1)
        .map(
            it ->
                "%s has no final dot, so it means %s"
                    .formatted(it.relativize(origin), it.toString(true)));
  }

  private static boolean repeats(Name name, Name origin) {
    return ("." + name.canonicalize()).endsWith("." + origin.canonicalize().toString().repeat(2));
  }

  private static Stream<Name> targets(Record record) {
    if (record instanceof CNAMERecord alias) {
      return Stream.of(alias.getTarget());
    } else if (record instanceof PTRRecord pointer) {
      return Stream.of(pointer.getTarget());
    } else if (record instanceof SOARecord soa) {
      return Stream.of(soa.getHost(), soa.getAdmin());
    }
    return Stream.ofNullable(record.getAdditionalName());
  }
}
