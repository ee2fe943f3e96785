package community.cloudy.agent;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import community.cloudy.services.spi.Subject.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the tests of every module must not do. */
final class TestRulesTest {
  /** Returns those in which a word occurs: to read all takes half a minute. */
  private static JavaClasses testsWith(String word) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : files("target/test-classes", ".class")) {
      if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(word)) {
        found.add(file);
      }
    }
    assertThat(found).as("this class has the word").isNotEmpty();
    return new ClassFileImporter().importPaths(found);
  }

  /** Returns the files below that folder of every module. */
  private static List<Path> files(String below, String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    Path root = Path.of("..").toRealPath();
    try (Stream<Path> poms = Files.find(root, 3, (path, a) -> path.endsWith("pom.xml"))) {
      for (Path folder : poms.map(it -> it.resolveSibling(below)).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(folder)) {
          files.filter(it -> it.toString().endsWith(suffix)).forEach(found::add);
        }
      }
    }
    assertThat(found).as(below).isNotEmpty();
    return found;
  }

  @Test
  void testsNeverSleep() throws IOException {
    // Benchmarks measure what the time does.
    noClasses()
        .that()
        .resideOutsideOfPackage("..jmh_generated..")
        .and()
        .haveSimpleNameNotEndingWith("Bench")
        .should()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(Thread.class, "sleep", long.class, int.class)
        .orShould()
        .callMethod(TimeUnit.class, "sleep", long.class)
        .check(testsWith("sleep"));
  }

  /** Returns the matches in the tests' sources: ArchUnit does not see a call's arguments. */
  private static List<String> written(String... patterns) throws IOException {
    List<Pattern> wanted = Stream.of(patterns).map(Pattern::compile).toList();
    List<String> found = new ArrayList<>();
    for (Path file : files("src/test/java", ".java")) {
      String source = Files.readString(file);
      wanted.stream()
          .flatMap(pattern -> pattern.matcher(source).results())
          .forEach(match -> found.add(file + ": " + match.group()));
    }
    return found;
  }

  @Test
  void testsWaitAtLeastAMinute() throws IOException {
    String seconds = "\\s*[1-5]?\\d";
    String millis = "\\s*([1-5]?\\d_?)?\\d{1,3}";
    String duration =
        "\\s*(Duration\\.)?of(Seconds\\(%s|Millis\\(%s)\\)".formatted(seconds, millis);
    String waits = "\\.(atMost|await|awaitReady|get|orTimeout|poll|timeout|tryAcquire|waitFor)\\(";
    String unit = ",\\s*(TimeUnit\\.)?";
    assertThat(
            written(
                waits + "(" + seconds + unit + "|" + millis + unit + "MILLI)SECONDS",
                waits + duration,
                "\\.(succeeds|fails)Within\\(" + duration,
                "\\.(join|setSoTimeout)\\(" + millis + "\\)",
                "Duration (SOON|LONG|PATIENCE) =" + duration,
                "@Timeout\\(" + seconds + "\\)"))
        .as("deadlines that a busy machine misses; give them a minute or more")
        .isEmpty();
  }

  @Test
  void testsKeepNoEphemeralPortBeyondItsSocket() throws IOException {
    // The block of a socket on port 0 begins by handing its port out.
    assertThat(written("Socket\\(\\s*0\\b[^;{]*\\{\\s*(return|\\w+ =)[^;]*\\.getLocal"))
        .as("ports that the system may give to another; take Ports.free()")
        .isEmpty();
  }

  @Test
  void everyModuleThatAwaitsHasTheJarThatSetsTheDefaultDeadline() throws IOException {
    for (Path pom : files("pom.xml", "")) {
      String text = Files.readString(pom);
      if (text.contains("awaitility") && !pom.endsWith("serf/pom.xml")) {
        assertThat(text).as("%s", pom).containsPattern("cloudy-serf<(.*\\s+){1,2}<type>test-jar");
      }
    }
  }

  @Test
  void eachKindOfSubjectHasATestThatBreaksItAndOneThatStopsItsProbe() throws IOException {
    Pattern mark = Pattern.compile("@(BreaksSubject|StopsProbe)\\([^)]*\\)");
    List<String> marks = new ArrayList<>();
    for (Path file : files("src/test/java", ".java")) {
      mark.matcher(Files.readString(file)).results().forEach(it -> marks.add(it.group()));
    }
    for (Kind kind : Stream.of(Kind.values()).filter(Kind::expires).toList()) {
      for (String annotation : List.of("@BreaksSubject", "@StopsProbe")) {
        assertThat(marks)
            .as("%s(Kind.%s)", annotation, kind)
            .anyMatch(it -> it.startsWith(annotation) && it.contains("Kind." + kind));
      }
    }
  }
}
