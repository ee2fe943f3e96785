package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.services.bind.master.Content;
import community.cloudy.services.bind.master.ImportedZone;
import community.cloudy.services.bind.master.MasterFile;
import community.cloudy.services.bind.settings.DomainName;
import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Serial;
import community.cloudy.services.bind.zone.Taken;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.xbill.DNS.Name;

/**
 * The zones that a person imported: a zone file each, named after the zone, in a folder for those
 * who see it. A person may change them; they are read at every reload.
 */
record ImportedZones(Path folder) {
  private static final int MAX_FILE = 64 << 20;
  private static final String ENDING = ".zone";

  /**
   * Returns all of them.
   *
   * @param self the address of this node's server
   * @param inputs hears how each file is
   * @throws IOException if the folders cannot be listed
   */
  Taken read(InetAddress self, InstantSource clock, Consumer<LastGood> inputs) throws IOException {
    List<Zone> zones = new ArrayList<>();
    List<Problem> leftOut = new ArrayList<>();
    for (View view : View.values()) {
      for (Path file : files(view)) {
        String name = String.valueOf(file.getFileName());
        try {
          Name zone = new DomainName(name.replace(ENDING, "").replace('_', '/')).name();
          LastGood input = new LastGood(view.word() + "/" + name, clock);
          inputs.accept(input);
          Content content =
              input.read(
                  file,
                  MAX_FILE,
                  bytes -> {
                    Content read = MasterFile.read(name, TextFile.text(bytes), zone);
                    zones.add(ImportedZone.of(read, zone, view, self));
                    return read;
                  });
          content
              .leftOut()
              .forEach(line -> leftOut.add(new Problem("", Message.of("part-imported", line))));
        } catch (IOException | IllegalArgumentException | ServiceException e) {
          leftOut.add(new Problem("", Message.of("part-imported-file", file, e)));
        }
      }
    }
    return new Taken(zones, leftOut);
  }

  private List<Path> files(View view) throws IOException {
    Path of = folder.resolve(view.word());
    if (!Files.isDirectory(of)) {
      return List.of();
    }
    try (var entries = Files.list(of)) {
      return entries
          .map(LastGood::originalOf)
          .distinct()
          .filter(file -> file.toString().endsWith(ENDING))
          .sorted()
          .toList();
    }
  }

  private Path file(Name zone, View view) {
    String name = zone.toString(true).replace('/', '_');
    return folder.resolve(view.word()).resolve(name + ENDING);
  }

  /** Keeps a zone, in the place of one that the same people saw. */
  void write(Zone.Primary zone) throws IOException {
    Path file = file(zone.name(), zone.view());
    SafeFile.createFolder(folder);
    SafeFile.createFolder(folder.resolve(zone.view().word()));
    String text = ImportedZone.text(zone, new Serial(zone.serial()));
    SafeFile.write(file, text.getBytes(StandardCharsets.UTF_8), "rw-------");
  }

  /** Returns the file of a zone of that name that the same people see. */
  Optional<String> text(Zone.Primary zone) {
    Path file = file(zone.name(), zone.view());
    return Files.exists(file) ? Optional.of(TextFile.read(file, MAX_FILE)) : Optional.empty();
  }

  /** Makes the file of a zone what it was. */
  void putBack(Zone.Primary zone, Optional<String> before) throws IOException {
    Path file = file(zone.name(), zone.view());
    Files.deleteIfExists(LastGood.copyOf(file));
    if (before.isPresent()) {
      SafeFile.write(file, before.get().getBytes(StandardCharsets.UTF_8), "rw-------");
    } else {
      Files.deleteIfExists(file);
    }
  }

  /** Forgets a zone, whoever sees it; tells whether there was one. */
  boolean remove(Name zone) throws IOException {
    boolean was = false;
    for (View view : View.values()) {
      was |= Files.deleteIfExists(file(zone, view));
      was |= Files.deleteIfExists(LastGood.copyOf(file(zone, view)));
    }
    return was;
  }
}
