package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.master.Content;
import community.cloudy.services.bind.master.ImportedZone;
import community.cloudy.services.bind.master.MasterFile;
import community.cloudy.services.bind.settings.DomainName;
import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Plan;
import community.cloudy.services.bind.zone.Serial;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.bind.zone.ZoneFile;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Zone files that people send, in pieces, before they decide. May be used from any thread. */
final class Drafts {
  private static final int MAX_DRAFTS = 4;
  private static final int MAX_TEXT = 32 << 20;

  private final Map<String, Map<String, StringBuilder>> drafts = new LinkedHashMap<>();

  /**
   * What importing a file would change.
   *
   * @param added records that are not served
   * @param removed records that would no longer be
   * @param leftOut lines of the file that cannot be used, and why
   * @param warnings lines that are probably mistakes
   */
  record Compared(
      Zone.Primary zone,
      List<String> added,
      List<String> removed,
      List<String> leftOut,
      List<String> warnings) {}

  /** Adds a piece to a file; the oldest draft makes place for a new one. */
  synchronized void add(String draft, String file, String text) {
    if (!drafts.containsKey(draft) && drafts.size() >= MAX_DRAFTS) {
      drafts.remove(drafts.keySet().iterator().next());
    }
    Map<String, StringBuilder> files = drafts.computeIfAbsent(draft, any -> new HashMap<>());
    int length = files.values().stream().mapToInt(StringBuilder::length).sum();
    if (length + text.length() > MAX_TEXT) {
      drafts.remove(draft);
      throw new ServiceException(Code.INVALID, Message.of("zone-file-too-large"));
    }
    files.computeIfAbsent(file, any -> new StringBuilder()).append(text);
  }

  /**
   * Compares a draft with what is served, and forgets it.
   *
   * @param file the one that was named, which may include others
   * @param name of the zone; where empty, the file says it, or is called after it
   * @param self the address of this node's server
   */
  synchronized Compared compared(
      String draft, String file, String name, View view, Plan served, InetAddress self) {
    Map<String, String> files = new HashMap<>();
    drafts.getOrDefault(draft, Map.of()).forEach((each, text) -> files.put(each, text.toString()));
    drafts.remove(draft);
    if (!files.containsKey(file)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("zone-upload-expired"));
    }
    Function<String, Optional<String>> texts = each -> Optional.ofNullable(files.get(each));
    Name zone = name.isEmpty() ? zone(file, texts) : zone(name);
    Content content = MasterFile.read(file, texts, zone);
    Zone.Primary wanted = ImportedZone.of(content, zone, view, self);
    // It is given an SOA and a name server, so the output of a failed transfer would pass as a
    // zone.
    if (content.records().stream().noneMatch(new HashSet<>(wanted.records())::contains)) {
      throw new ServiceException(
          Code.INVALID, Message.of("zone-file-no-records", file, zone.toString(true)));
    }
    TreeSet<String> now = new TreeSet<>();
    served.primaries().stream()
        .filter(other -> other.name().equals(zone) && other.view().without(view).isEmpty())
        .forEach(other -> now.addAll(lines(other, wanted.serial())));
    TreeSet<String> next = new TreeSet<>(lines(wanted, wanted.serial()));
    List<String> added = next.stream().filter(line -> !now.contains(line)).toList();
    List<String> removed = now.stream().filter(line -> !next.contains(line)).toList();
    return new Compared(wanted, added, removed, content.leftOut(), content.warnings());
  }

  /** Returns whose zone a file is: as its SOA says, or else its name. */
  private static Name zone(String file, Function<String, Optional<String>> texts) {
    return ImportedZone.name(MasterFile.read(file, texts, Name.root))
        .filter(name -> !name.equals(Name.root))
        .orElseGet(() -> zone(calledAfter(file)));
  }

  /**
   * Returns the zone after which a file is called: {@code db.hort.example}, {@code
   * hort.example.zone}.
   */
  private static String calledAfter(String file) {
    return file.replaceFirst(".*/", "")
        .replaceFirst("^(db|pri|master|zone)\\.", "")
        .replaceFirst("\\.(zone|db|hosts|txt)$", "");
  }

  private static Name zone(String name) {
    try {
      return new DomainName(name).name();
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("zone-name-needed", name), e);
    }
  }

  /** Returns the records as people read them, with one serial for all, which is no difference. */
  private static List<String> lines(Zone.Primary zone, long serial) {
    List<String> lines = new ArrayList<>();
    for (Record record : ZoneFile.records(zone, new Serial(serial))) {
      String type = Type.string(record.getType());
      lines.add(
          "%s %d %s %s".formatted(record.getName(), record.getTTL(), type, record.rdataToString()));
    }
    return lines;
  }
}
