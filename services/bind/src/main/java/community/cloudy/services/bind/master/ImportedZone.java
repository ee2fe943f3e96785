package community.cloudy.services.bind.master;

import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Faults;
import community.cloudy.services.bind.zone.Records;
import community.cloudy.services.bind.zone.Serial;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.bind.zone.ZoneFile;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/** Makes zones of zone files, and writes them as people like to read them. */
public final class ImportedZone {
  private static final Set<Integer> SIGNATURES =
      Set.of(
          Type.RRSIG, Type.NSEC, Type.NSEC3, Type.NSEC3PARAM, Type.DNSKEY, Type.CDS, Type.CDNSKEY);

  private ImportedZone() {}

  /** Returns whose zone a file is; empty if it does not say. */
  public static Optional<Name> name(Content content) {
    return content.records().stream()
        .filter(SOARecord.class::isInstance)
        .map(Record::getName)
        .findFirst();
  }

  /**
   * Returns the zone that a file holds. What it cannot have is noted in {@code content}.
   *
   * @param self the address of this node's server
   */
  public static Zone.Primary of(Content content, Name name, View view, InetAddress self) {
    List<Record> records = new ArrayList<>();
    List<Name> servers = new ArrayList<>();
    Name contact = Records.below("hostmaster", name);
    long serial = 0;
    for (Record record : content.records()) {
      Optional<String> fault = fault(record, name);
      if (fault.isPresent()) {
        content.leaveOut(record, fault.get());
        continue;
      } else if (record instanceof SOARecord soa) {
        contact = soa.getAdmin();
        serial = soa.getSerial();
      } else if (record instanceof NSRecord ns && ns.getName().equals(name)) {
        servers.add(ns.getTarget());
      }
      records.add(record);
    }
    if (servers.isEmpty()) {
      servers.add(Records.below("ns1", name));
    }
    Zone.Primary zone =
        new Zone.Primary(name, view, "file", servers, contact, records, serial, false);
    return Faults.removed(zone, self, content::leaveOut);
  }

  private static Optional<String> fault(Record record, Name zone) {
    if (!record.getName().subdomain(zone)) {
      return Optional.of("must be in the zone " + zone.toString(true));
    } else if (SIGNATURES.contains(record.getType())) {
      return Optional.of(
          "must not be DNSSEC: the zone is served unsigned, so remove its DS record at the parent");
    }
    return record.getType() == Type.SOA && !record.getName().equals(zone)
        ? Optional.of("must be the zone's own")
        : Optional.empty();
  }

  /** Returns the file of a zone, which {@link MasterFile} reads. */
  public static String text(Zone.Primary zone, Serial serial) {
    return text(zone.name(), ZoneFile.records(zone, serial));
  }

  /** Returns the file of records, of which the first is the SOA. */
  public static String text(Name zone, List<Record> records) {
    StringBuilder text = new StringBuilder("$ORIGIN " + zone + "\n");
    long usual = records.isEmpty() ? 0 : records.get(records.size() - 1).getTTL();
    text.append("$TTL ").append(usual).append('\n');
    for (Record record : records) {
      Name owner = record.getName().relativize(zone);
      String ttl = record.getTTL() == usual ? "" : " " + record.getTTL();
      text.append("%-20s".formatted(owner.labels() == 0 ? "@" : owner.toString()))
          .append("%s IN %-5s ".formatted(ttl, Type.string(record.getType())))
          .append(record.rdataToString())
          .append('\n');
    }
    return text.toString();
  }
}
