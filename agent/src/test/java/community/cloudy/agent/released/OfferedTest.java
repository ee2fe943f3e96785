package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.IdleAgent;
import community.cloudy.agent.Reference;
import community.cloudy.agent.api.ApiDocument;
import community.cloudy.agent.cli.Cloudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Compares today's names with those that the last release offered: more may come, none may go
 * unless it is listed as withdrawn, and nothing may need more than it did. {@code
 * -Dcloudy.release=NAME} writes the lists of a release.
 */
final class OfferedTest {
  /** Where a node has its state that is asked for its API. */
  @TempDir static Path folder;

  private static final String TABLES = "tables.txt";

  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

  /** What can be offered; the pages are held to the code by the tests of each reference. */
  enum Offer {
    API {
      @Override
      SortedSet<String> names() throws IOException {
        return ApiNames.of(ApiDocument.of(folder));
      }
    },
    COMMANDS {
      @Override
      SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        command("cloudy", Cloudy.commands(new IdleAgent()), names);
        return names;
      }
    },
    CONFIGURATION {
      @Override
      SortedSet<String> names() throws IOException {
        SortedSet<String> names = new TreeSet<>(rows("", page("reference/configuration.md")));
        for (Path folder : Reference.modules()) {
          String module = folder.getFileName().toString();
          String page = page(module + ".md");
          int end = page.indexOf("<!-- /settings");
          names.addAll(
              rows("services." + module + ".", page.substring(page.indexOf("<!-- settings"), end)));
        }
        return names;
      }
    },
    METRICS {
      @Override
      SortedSet<String> names() throws IOException {
        SortedSet<String> names = new TreeSet<>(rows("", page("reference/metrics.md")));
        for (Path folder : Reference.modules()) {
          String page = page(folder.getFileName() + ".md");
          names.addAll(rows("", page.substring(page.indexOf("## Metrics"))));
        }
        return names;
      }
    };

    abstract SortedSet<String> names() throws IOException;

    private Path in(Path release) {
      return release.resolve(name().toLowerCase(Locale.ROOT) + ".txt");
    }
  }

  private static void command(String name, CommandLine command, SortedSet<String> names) {
    names.add(name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      // What every command has stands once, with the first.
      if (!option.inherited()) {
        Stream.of(option.names()).forEach(alias -> names.add(name + " " + alias));
      }
    }
    command.getSubcommands().forEach((word, below) -> command(name + " " + word, below, names));
  }

  private static String page(String name) throws IOException {
    return Files.readString(Reference.manual(name));
  }

  /** Returns what stands in the first cells of tables. */
  private static List<String> rows(String before, String text) {
    return ROW.matcher(text).results().map(row -> before + row.group(1)).toList();
  }

  @BeforeAll
  static void record() throws IOException {
    String made = System.getProperty("cloudy.release", "");
    if (!made.isEmpty()) {
      Path release = Files.createDirectories(Releases.NODES.resolve(made));
      for (Offer offer : Offer.values()) {
        Files.write(offer.in(release), offer.names());
      }
      Files.write(release.resolve(TABLES), Headings.of(Path.of("..")));
      Files.write(release.resolve(Releases.FIELDS), StoredRecords.names());
    }
  }

  private static List<String> promised(Path recorded) throws IOException {
    Path file = recorded.resolveSibling("withdrawn.txt");
    List<String> withdrawn = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return Files.readAllLines(recorded).stream().filter(it -> !withdrawn.contains(it)).toList();
  }

  @ParameterizedTest
  @EnumSource
  void whatWasOfferedStillIs(Offer offer) throws IOException {
    Set<String> then = Set.copyOf(promised(offer.in(Releases.last())));
    Set<String> now = offer.names();

    assertThat(then.stream().filter(name -> !isNeed(name) && !now.contains(name)))
        .as("%s of the last release that are gone", offer)
        .isEmpty();
    assertThat(now.stream().filter(name -> isNeed(name) && !then.contains(name)))
        .as("what %s of the last release did without", offer)
        .noneMatch(name -> then.contains(name.split(ApiNames.NEEDS, 2)[0]));
  }

  @Test
  void tablesKeepTheirColumnsAndNewOnesGoLast() throws IOException {
    Path recorded = Releases.last().resolve(TABLES);
    Set<String> now = Headings.of(Path.of(".."));

    assertThat(promised(recorded))
        .isNotEmpty()
        .filteredOn(then -> now.stream().noneMatch(it -> it.startsWith(then)))
        .as("changed tables of %s; if only their code moved, rename the method there", recorded)
        .isEmpty();
  }

  private static boolean isNeed(String name) {
    return name.contains(ApiNames.NEEDS);
  }
}
