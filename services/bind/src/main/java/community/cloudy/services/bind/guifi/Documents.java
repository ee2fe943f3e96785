package community.cloudy.services.bind.guifi;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.services.bind.settings.GuifiSettings;
import community.cloudy.services.bind.zone.LeftOut;
import community.cloudy.services.bind.zone.Taken;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.services.spi.web.Download;
import community.cloudy.services.spi.web.Source;
import community.cloudy.services.spi.xml.Xml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/**
 * The documents that are in use or may become so. The bytes are not copied.
 *
 * @param domains of the zones
 * @param addresses of the devices
 */
public record Documents(Optional<byte[]> domains, Optional<byte[]> addresses) {
  private static final int MAX_DOCUMENT = 32 << 20;
  private static final Xml.Limits LIMITS = new Xml.Limits(16, 1_000_000, MAX_DOCUMENT, 1 << 20);
  private static final byte[] NOTHING = {};

  /** Tells whether others say just the same. */
  public boolean isSameAs(Documents other) {
    return same(domains, other.domains) && same(addresses, other.addresses);
  }

  private static boolean same(Optional<byte[]> one, Optional<byte[]> other) {
    return one.isPresent() == other.isPresent()
        && Arrays.equals(one.orElse(NOTHING), other.orElse(NOTHING));
  }

  /** Returns those that are kept in a folder. */
  public static Documents kept(Path folder) throws IOException {
    return new Documents(kept(folder, "domains.xml"), kept(folder, "addresses.xml"));
  }

  private static Optional<byte[]> kept(Path folder, String name) throws IOException {
    Path file = folder.resolve(name);
    return Files.exists(file) ? Optional.of(SafeFile.read(file, MAX_DOCUMENT)) : Optional.empty();
  }

  /** Keeps these in a folder. */
  public void keep(Path folder) throws IOException {
    SafeFile.createFolder(folder);
    if (domains.isPresent()) {
      SafeFile.write(folder.resolve("domains.xml"), domains.get(), "rw-------");
    }
    if (addresses.isPresent()) {
      SafeFile.write(folder.resolve("addresses.xml"), addresses.get(), "rw-------");
    }
  }

  /**
   * Returns what the settings' sources hold now.
   *
   * @throws ServiceException if one cannot be read
   */
  public static Documents fetched(GuifiSettings settings) {
    return new Documents(
        settings.domains().map(Documents::fetched), settings.addresses().map(Documents::fetched));
  }

  /**
   * Returns all zones that they tell of.
   *
   * @param settings only documents for which there is a source count
   * @param self the address of this node's server
   * @throws ServiceException if one cannot be read at all
   */
  public Taken zones(GuifiSettings settings, InetAddress self) {
    List<Zone> zones = new ArrayList<>();
    LeftOut ofDomains = new LeftOut("/guifi/domains");
    LeftOut ofAddresses = new LeftOut("/guifi/addresses");
    if (settings.domains().isPresent() && domains.isPresent()) {
      zones.addAll(DomainsDocument.read(domains.get(), self, ofDomains));
    }
    if (settings.addresses().isPresent() && addresses.isPresent()) {
      Name zone = settings.addressZone().name();
      zones.addAll(AddressDump.read(addresses.get(), zone, self, ofAddresses));
    }
    return new Taken(zones, ofDomains.problems()).and(new Taken(List.of(), ofAddresses.problems()));
  }

  /**
   * Returns how many zones they tell of.
   *
   * @throws ServiceException if one is broken or has no entries, as an error page has
   */
  public int count(GuifiSettings settings, InetAddress self) {
    int ofDomains = new Documents(domains, Optional.empty()).zones(settings, self).zones().size();
    int ofAddresses =
        new Documents(Optional.empty(), addresses).zones(settings, self).zones().size();
    settings.domains().ifPresent(it -> LastGood.requireEntries(ofDomains, it.text()));
    // The zone of the devices' names exists even without an address.
    settings.addresses().ifPresent(it -> LastGood.requireEntries(ofAddresses - 1, it.text()));
    return ofDomains + ofAddresses;
  }

  /**
   * Returns what the documents hold that are files of this machine.
   *
   * @param self the address of this node's server
   */
  public static Taken checked(GuifiSettings settings, InetAddress self) {
    GuifiSettings files =
        new GuifiSettings(
            settings.domains().filter(Source::isFile),
            settings.addresses().filter(Source::isFile),
            settings.addressZone(),
            settings.every());
    try {
      return fetched(files).zones(files, self);
    } catch (ServiceException e) {
      return new Taken(List.of(), List.of(new Problem("/guifi", Message.from(e))));
    }
  }

  private static byte[] fetched(Source source) {
    try {
      return source.isFile()
          ? SafeFile.read(Path.of(source.text()), MAX_DOCUMENT)
          : download(source.text());
    } catch (IOException e) {
      throw new ServiceException(
          Code.UNAVAILABLE, Message.of("not-read-again", source.text(), e), e);
    }
  }

  private static byte[] download(String url) throws IOException {
    try (Download document = Download.open(url, "")) {
      return document.content(MAX_DOCUMENT).readAllBytes();
    }
  }

  /** Reads one, within its bounds. */
  static void read(String what, byte[] document, Xml.Listener listener) {
    Xml.read(what, new ByteArrayInputStream(document), LIMITS, listener);
  }
}
