package community.cloudy.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lines that documents have their readers type. Each is run by a test, or stands here with the
 * reason why none does.
 */
final class Documented {
  /**
   * Lines of a page that no test here types.
   *
   * @param page its name, or {@code *} for every page
   * @param lines a regular expression of them, without their comments
   * @param why they are not
   */
  record Untyped(String page, String lines, String why) {
    boolean holds(Path file, String line) {
      return (page.equals("*") || Reference.name(file).equals(page)) && line.matches(lines);
    }
  }

  static final List<Untyped> UNTYPED =
      List.of(
          new Untyped("*", "apt install .*", "changes the machine; the install test does it"),
          new Untyped("tutorial.md", ".*", "the install test types it on two boxes"),
          new Untyped("*", "cloudy setup.*", "writes to /etc; the install test does it"),
          new Untyped("install.md", "cloudy user passwd admin", "people.md says it, too"),
          new Untyped("install.md", "cloudy (members|invite)", "running-a-node.md says it, too"),
          new Untyped(
              "install.md",
              "(journalctl|install|systemctl (status|reload|restart)) .*",
              "needs systemd and the package; the install test does it"),
          new Untyped(
              "*",
              "cloudy box (open|close|paths).*",
              "needs the unit; packaging/scenarios does it"),
          new Untyped("*", "\\./install|cloudy box .*", "needs a box; the install test does it"),
          new Untyped("releasing.md", "packaging/record-release NAME", "takes a clean build"),
          new Untyped(
              "install.md",
              "sudo packaging/image/build .*",
              "takes ten minutes; packaging/image/boot-test tries the result"),
          new Untyped("install.md", "gpg --verify .*", "needs what is signed at a release"),
          new Untyped(
              "backup.md",
              "cloudy backup node .*|cloudy restore .*|systemctl (stop|start) cloudy",
              "takes the folders of a whole box; the install test does it"),
          new Untyped(
              "copies.md",
              "cloudy (offsite|restore) .*|cloudy (offsite|services --type copies)",
              "takes two nodes and a new box; CopiesIT and RecoveryDrillIT do it"),
          new Untyped(
              "relay.md", "cloudy .*", "takes a door, a relay and an issuer; RelayIT does it"),
          new Untyped("standin.md", "cloudy .*", "takes four nodes; StandInIT types each"),
          new Untyped("revocation.md", "cloudy .*", "takes five nodes; RevocationIT does it"),
          new Untyped("agreements.md", "cloudy .*", "takes a neighbour; AgreementsIT does it"),
          new Untyped("nat.md", "cloudy .*", "takes routers; packaging/scenarios does it"),
          new Untyped("watch.md", "cloudy .*", "takes a neighbour; WatchIT does it"),
          new Untyped("tally.md", "cloudy .*", "takes neighbours with copies; TallyIT does it"),
          new Untyped(
              "images.md", "packaging/bench/images", "takes minutes; ImagesIT has a small one"),
          new Untyped("README.md", "\\./(run|test)", "builds what is being tested"),
          new Untyped(
              "running-a-node.md",
              "cloudy agent --config .*",
              "never ends; each test that has an agent starts it so"),
          new Untyped(
              "*", "mvn .*", "takes minutes, or is the build that has made what is being tested"));

  private Documented() {}

  static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(Reference.DOCS)) {
      return Stream.of(
              Stream.of(Path.of("../README.md")),
              files.filter(file -> file.toString().endsWith(".md")).sorted(),
              Reference.modules().stream().map(folder -> folder.resolve("README.md")))
          .flatMap(pages -> pages)
          .toList();
    }
  }

  /** Returns all lines that a reader of the page types. */
  static List<String> lines(Path page) throws IOException {
    return Markdown.of(page).blocks().stream().flatMap(block -> block.typed().stream()).toList();
  }

  static Optional<Untyped> untyped(Path page, String line) {
    String words = line.replaceFirst("\\s+#.*", "");
    return UNTYPED.stream().filter(entry -> entry.holds(page, words)).findFirst();
  }

  /** Returns those that a test types. */
  static List<String> typed(String name) throws IOException {
    Path page = Reference.manual(name);
    return lines(page).stream()
        .filter(line -> !line.isBlank() && untyped(page, line).isEmpty())
        .toList();
  }
}
