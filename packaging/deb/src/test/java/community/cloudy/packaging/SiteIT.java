package community.cloudy.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site that is made of the documents. */
final class SiteIT {
  @TempDir private Path folder;

  @Test
  void isMadeWithoutALinkThatLeadsNowhereOrAnythingFetchedFromElsewhere() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/mkdocs")), "needs mkdocs");

    Shell built = Shell.run("../site/build", folder.toString());

    assertThat(built.exit()).as(built.all()).isZero();
    assertThat(Files.readString(folder.resolve("docs/tutorial.html")))
        .contains("<h1 id=", "style.css", "<pre>");
    assertThat(folder.resolve("docs/pictures/house.svg")).exists();
  }

  @Test
  void theFirstHitOfItsSearchIsOnThePageThatAnswers() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/mkdocs")), "needs mkdocs");
    Path questions = Path.of("src/test/resources/questions.txt");
    assertThat(Shell.run("../site/build", folder.toString()).exit()).isZero();

    Shell hits =
        Shell.run("node", "src/test/resources/ask.cjs", folder.toString(), questions.toString());

    assertThat(hits.all().strip().lines().map(hit -> hit.replaceFirst("#.*", "")))
        .containsExactlyElementsOf(Files.readAllLines(questions));
  }
}
