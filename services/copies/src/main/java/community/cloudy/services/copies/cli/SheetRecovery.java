package community.cloudy.services.copies.cli;

import community.cloudy.services.copies.http.RecoveryPeers;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.RecoveryKey;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.neighbours.Session;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.restore.Copies;
import community.cloudy.services.spi.restore.Recovery;
import community.cloudy.settings.HostPort;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** Finds a node's copies by its recovery sheet: a file of it, or what its owner types from it. */
public final class SheetRecovery implements Recovery {

  private static final int MOST_SHEET = 64 * 1024;
  private static final OwnSettings PLAIN =
      new OwnSettings(
          List.of(), Optional.empty(), Optional.empty(), false, Path.of("/usr/bin/restic"));

  @Override
  public Found ask(
      String neighbour, Optional<Path> sheetFile, Optional<String> at, Questions questions) {
    Optional<Sheet> sheet = sheetFile.map(SheetRecovery::sheet);
    RecoveryKey key = sheet.map(it -> key(it.key())).orElseGet(() -> typedKey(questions));
    Sheet.Place place =
        questions.text(
            "--at",
            at.or(() -> sheet.flatMap(it -> answering(it, neighbour)).map(Sheet.Place::toString)),
            "Address of %s, as on the sheet".formatted(neighbour),
            "",
            text -> place(neighbour, text));
    return new AtPlace(key, place);
  }

  /** If none answers, the error names the first. */
  private static Optional<Sheet.Place> answering(Sheet sheet, String neighbour) {
    List<Sheet.Place> all = sheet.places(neighbour);
    return all.stream()
        .filter(it -> all.size() > 1 && !it.isOwn())
        .filter(it -> RecoveryPeers.isAt(neighbour, new InetSocketAddress(it.host(), it.port())))
        .findFirst()
        .or(() -> sheet.place(neighbour));
  }

  @Override
  public List<Source> neighbours(String text) {
    Sheet sheet = Sheet.read(text);
    String key = RecoveryKey.read(sheet.key()).toString();
    return sheet.places().stream()
        .filter(it -> !it.isOwn())
        .map(it -> new Source(it.node(), it.toString(), key))
        .toList();
  }

  @Override
  public Optional<Found> at(Source source) {
    HostPort at = HostPort.parse(source.address(), Wire.PORT);
    return Optional.of(new Sheet.Place(source.node(), at.host(), at.port()))
        .filter(it -> !it.isOwn())
        .map(it -> new AtPlace(RecoveryKey.read(source.key()), it));
  }

  private record AtPlace(RecoveryKey secret, Sheet.Place at) implements Found {
    @Override
    public String key() {
      return secret.toString();
    }

    @Override
    public Copies open(Path work) throws IOException {
      if (!Files.isExecutable(PLAIN.program())) {
        throw new CliException(
            Terminal.FAILED, "restic is not installed. Install it: apt install restic");
      }
      Session session = session(secret, at, work);
      try {
        if (!session.exists()) {
          throw new IOException("it has no backups that this key opens");
        }
        return session;
      } catch (IOException e) {
        session.close();
        throw e;
      }
    }
  }

  private static Sheet sheet(Path file) {
    try {
      return Sheet.read(TextFile.read(file, MOST_SHEET));
    } catch (IllegalArgumentException e) {
      throw new CliException(
          Terminal.WRONG_USE, "Could not use the sheet %s: %s.".formatted(file, e.getMessage()));
    }
  }

  private static RecoveryKey key(String text) {
    try {
      return RecoveryKey.read(text);
    } catch (IllegalArgumentException e) {
      throw wrongKey(e);
    }
  }

  private static CliException wrongKey(IllegalArgumentException e) {
    return new CliException(
        Terminal.WRONG_USE, "That is not the key on the sheet: " + e.getMessage() + ".");
  }

  private static RecoveryKey typedKey(Questions questions) {
    String first =
        questions.text(
            "--sheet",
            Optional.empty(),
            "Key on the recovery sheet, or one of its parts",
            "",
            SheetRecovery::checked);
    return RecoveryKey.isPart(first)
        ? questions.text(
            "--sheet", Optional.empty(), "Another part", "", other -> joined(first, other))
        : key(first);
  }

  private static String checked(String text) {
    try {
      boolean unused = RecoveryKey.isPart(text);
      return text;
    } catch (IllegalArgumentException e) {
      throw wrongKey(e);
    }
  }

  private static RecoveryKey joined(String one, String other) {
    try {
      return RecoveryKey.join(one, other);
    } catch (IllegalArgumentException e) {
      throw wrongKey(e);
    }
  }

  private static Sheet.Place place(String neighbour, String text) {
    if (Sheet.Place.isOwn(text)) {
      return Sheet.Place.own(neighbour, text);
    }
    try {
      HostPort at = HostPort.parse(text, Wire.PORT);
      return new Sheet.Place(neighbour, at.host(), at.port());
    } catch (IllegalArgumentException e) {
      throw new CliException(Terminal.WRONG_USE, "An address " + e.getMessage() + ".");
    }
  }

  private static Session session(RecoveryKey key, Sheet.Place at, Path work) throws IOException {
    if (at.isOwn()) {
      return Session.own(key, at, PLAIN, work, new SecureRandom());
    }
    return new Session(
        key,
        at.node(),
        () -> new InetSocketAddress(at.host(), at.port()),
        PLAIN,
        work,
        new SecureRandom(),
        RecoveryPeers.at(at.node(), new InetSocketAddress(at.host(), at.port())));
  }
}
