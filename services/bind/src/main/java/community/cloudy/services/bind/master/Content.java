package community.cloudy.services.bind.master;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.xbill.DNS.Record;

/** What a zone file holds, and what was left out of it. */
public final class Content {
  private final List<Record> records = new ArrayList<>();
  private final IdentityHashMap<Record, String> places = new IdentityHashMap<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  Content() {}

  void add(Record record, String place) {
    records.add(record);
    places.put(record, place);
  }

  /** Returns the records, as they were read. */
  public List<Record> records() {
    return Collections.unmodifiableList(records);
  }

  /** Returns what was left out, as {@code hort.zone:12: must …}. */
  public List<String> leftOut() {
    return Collections.unmodifiableList(leftOut);
  }

  /** Returns what was read as written but is probably a mistake, with its file and line. */
  public List<String> warnings() {
    return Collections.unmodifiableList(warnings);
  }

  void warn(String place, String why) {
    warnings.add(place + ": " + why);
  }

  void leaveOut(String place, String why) {
    leftOut.add(place + ": " + why);
  }

  /** Notes that a record cannot be served after all. */
  void leaveOut(Record record, String why) {
    leaveOut(places.getOrDefault(record, String.valueOf(record.getName())), why);
  }
}
