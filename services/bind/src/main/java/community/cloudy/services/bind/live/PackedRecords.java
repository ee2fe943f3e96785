package community.cloudy.services.bind.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.xbill.DNS.DNSInput;
import org.xbill.DNS.DNSOutput;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** DNS records in their wire format, which takes half the memory and is quick to compare. */
final class PackedRecords {
  static final PackedRecords NONE = new PackedRecords(Set.of());

  private final int count;
  private final byte[] wire;

  PackedRecords(Set<Record> records) {
    DNSOutput out = new DNSOutput();
    records.stream()
        .map(it -> it.toWire(Section.ANSWER))
        .sorted(Arrays::compare)
        .forEach(
            one -> {
              out.writeU16(one.length);
              out.writeByteArray(one);
            });
    count = records.size();
    wire = out.toByteArray();
  }

  int count() {
    return count;
  }

  boolean isSame(PackedRecords other) {
    return Arrays.equals(wire, other.wire);
  }

  List<Record> unpack() {
    DNSInput in = new DNSInput(wire);
    List<Record> records = new ArrayList<>(count);
    try {
      while (in.remaining() > 0) {
        records.add(Record.fromWire(in.readByteArray(in.readU16()), Section.ANSWER));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return records;
  }
}
