import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.web.caddy.CaddyConf;
import community.cloudy.services.web.caddy.CaddyProgram;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Note;
import community.cloudy.services.web.caddy.Outside;
import community.cloudy.services.web.caddy.Site;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Prints the configurations that the reverse proxy gives Caddy, for the benchmark {@code door}. */
class DoorMaker {
  public static void main(String[] a) throws Exception {
    Path folder = Path.of(a[0]);
    Path notes = Path.of(a[1]);
    Site site =
        new Site(
            List.of("shop"),
            "Shop",
            new ServiceEndpoint("http", "127.0.0.1", Integer.parseInt(a[2]), "/"),
            Optional.empty(),
            new TreeMap<>());
    Site told = new Site(site.labels(), site.title(), site.at(), site.host(), Guard.USUAL);
    Map<String, String> environment =
        new CaddyProgram(Path.of("caddy"), folder, Optional.empty()).environment();
    System.out.print(
        "["
            + new ObjectMapper().writeValueAsString(environment)
            + ","
            + conf(folder, site, Optional.empty())
            + ","
            + conf(
                folder,
                site,
                Optional.of(new Guard("127.0.0.1:9", notes, Set.of(site), Map.of(), "")))
            + ","
            + conf(
                folder,
                told,
                Optional.of(new Guard("127.0.0.1:9", notes, Set.of(told), Map.of(), "")))
            + "]");
    Note note =
        new Note(
            "shop.attic.cloudy.internal",
            a[3],
            List.of(
                "maria", "Maria Puig", "maria@attic.cloudy.internal", "cloudy-operator,family"));
    for (int i = 0; i < 100; i++) {
      Path file = notes.resolve(note.path(Instant.now().plusSeconds(100 * i)).orElseThrow());
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }
  }

  private static String conf(Path folder, Site site, Optional<Guard> guard) {
    Door door =
        new Door(
            List.of(new Door.Base("attic.cloudy.internal", true)),
            List.of(site),
            Optional.empty(),
            Optional.empty(),
            guard,
            Outside.NONE,
            List.of("127.0.0.1"),
            80,
            443,
            List.of(folder.resolve("tls.pem")),
            folder,
            false);
    return CaddyConf.of(door, folder);
  }
}
