package community.cloudy.containers.apps;

import com.google.re2j.Pattern;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.data.Changes;
import community.cloudy.settings.Section;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The section {@code failover} of {@code app.yaml}.
 *
 * @param ignore files that nobody would miss, such as caches and logs: {@code VOLUME/PATH}, where
 *     {@code *} stands for any characters
 */
public record AppFailover(ReadRules requests, List<String> ignore, Optional<Database> database) {
  /** That of an app without the section. */
  public static final AppFailover NONE =
      new AppFailover(ReadRules.NONE, List.of(), Optional.empty());

  private static final Pattern PATH = Pattern.compile("[\\w.-]{1,64}/[\\w./*-]{1,120}");

  private static final Pattern FILE = Pattern.compile("\\w[\\w./-]{0,119}");

  /**
   * A database, whose files change although nobody writes.
   *
   * @param prefix how their names begin: {@code VOLUME/}, or {@code VOLUME/FILE} to include the
   *     file's journals
   * @param digest prints a hash of its content
   */
  public record Database(String prefix, App.Hook digest) {}

  /** Returns that of the app with these files. */
  public static AppFailover among(Map<String, byte[]> files) {
    return App.among(files).map(it -> it.contract().failover()).orElse(NONE);
  }

  /** Returns a stack's data as they are now, without what is to be ignored. */
  public Changes changes(Changes.Reader data, String besides) throws IOException {
    List<Pattern> ignored =
        ignore.stream()
            .map(it -> Pattern.compile(it.replace(".", "\\.").replace("*", ".*")))
            .toList();
    return data.read(
        besides,
        path -> ignored.stream().anyMatch(it -> it.matches(path)),
        database.map(Database::prefix));
  }

  static AppFailover read(Section section) {
    boolean usable = section.flag("read_only", true);
    List<String> reads = section.list("reads", AppFailover::request);
    List<String> writes = section.list("writes", AppFailover::request);
    section.most("ignore", 32);
    List<String> ignore =
        section.list("ignore", Metadata.matching(PATH, "a path such as data/cache/*"));
    Optional<Database> database =
        section.has("database") ? database(section.section("database")) : Optional.empty();
    section.end();
    return section
        .made(() -> new AppFailover(new ReadRules(usable, reads, writes), ignore, database))
        .orElse(NONE);
  }

  private static String request(String text) {
    var unused = ReadRules.Request.parse(text);
    return text;
  }

  private static Optional<Database> database(Section section) {
    Optional<String> volume = section.needed("volume", App::checkService);
    String file = section.value("file", "", Metadata.matching(FILE, "a path such as app.db"));
    return Metadata.hook(section)
        .flatMap(hook -> volume.map(it -> new Database(it + "/" + file, hook)));
  }
}
