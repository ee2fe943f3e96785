package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Searches at random for a path that gets a container more of the node than its stack's folder, now
 * that paths are changed before the policy sees them. {@code -Dpolicy.paths=10000000} for the long
 * run.
 */
final class EasedPathsTest {
  private static final int PATHS = Integer.getInteger("policy.paths", 50_000);
  private static final Path FOLDER = Path.of("/srv/stacks/s");
  private static final Path LINK = FOLDER.resolve("link");
  private static final Path OWN_LINK = FOLDER.resolve("folders/path");
  private static final List<String> PARTS =
      List.of(
          "/",
          "/",
          "/",
          "..",
          ".",
          "~",
          "etc",
          "localtime",
          "timezone",
          "lib",
          "modules",
          "srv",
          "stacks",
          "s",
          "s2",
          "link",
          "folders",
          "path",
          "var",
          "run",
          "docker.sock",
          "root",
          "mnt",
          "$A",
          "${B:-/etc}",
          "${C:-..}",
          "$$",
          " ",
          "x",
          "app.conf",
          "usr",
          "share");
  private static final List<String> MODES = List.of("", ":ro", ":rw", ":z", ":ro,z", ":rw,ro");
  private static final Policy POLICY =
      new Policy(Settings.of(Settings.LIMITS, "10.1.2.3", Path.of("/var/run/docker.sock")));

  private final Random random = new Random(19);

  /** Two links lead out of the folder: one of a container's, one where places are made. */
  private static Path real(Path path) {
    return path.startsWith(LINK)
        ? Path.of("/etc").resolve(LINK.relativize(path))
        : path.startsWith(OWN_LINK) ? Path.of("/root").resolve(OWN_LINK.relativize(path)) : path;
  }

  private String source() {
    StringBuilder source = new StringBuilder();
    for (int i = random.nextInt(9); i >= 0; i--) {
      source.append(PARTS.get(random.nextInt(PARTS.size())));
    }
    return source.toString();
  }

  private static Yaml.Field field(Yaml value) {
    return new Yaml.Field(1, value);
  }

  private Yaml entry() {
    String source = source();
    if (random.nextBoolean()) {
      return Yaml.quoted(source + ":/t" + MODES.get(random.nextInt(MODES.size())));
    }
    return new Yaml.Fields(
        1,
        Map.of(
            "type", field(Yaml.quoted("bind")),
            "source", field(Yaml.quoted(source)),
            "target", field(Yaml.quoted("/t")),
            "read_only", field(Yaml.plain(Boolean.toString(random.nextBoolean())))));
  }

  private static Yaml.Fields model(Yaml volume) {
    Map<String, Yaml.Field> service =
        Map.of(
            "image", field(Yaml.quoted("x")),
            "volumes", field(new Yaml.Items(1, List.of(volume))));
    Yaml.Fields services = new Yaml.Fields(1, Map.of("a", field(new Yaml.Fields(1, service))));
    return new Yaml.Fields(1, Map.of("services", field(services)));
  }

  /** Compose makes paths absolute and goes up where they say so. */
  private static Yaml resolved(Yaml volume) {
    Mount mount = Mount.of(volume).filter(m -> m.kind().equals("bind")).orElse(null);
    if (mount == null) {
      return volume;
    }
    String path = FOLDER.resolve(mount.source()).normalize().toString();
    String mode = mount.options().isEmpty() ? "" : ":" + String.join(",", mount.options());
    return Yaml.quoted(path + ":" + mount.target() + mode);
  }

  @Test
  void noPathReachesMoreThanTheFolder() {
    Scope scope =
        new Scope("s", Optional.of(FOLDER), Exceptions.NONE, Set.of(), EasedPathsTest::real);
    int allowed = 0;
    for (int i = 0; i < PATHS; i++) {
      Yaml written = entry();
      boolean there = random.nextBoolean();
      Variables variables =
          new Variables("s", FOLDER, Map.of("A", "/etc/"), Map.of(), () -> "made");
      CommonForm form =
          new CommonForm(FOLDER, Exceptions.NONE, variables, path -> there, file -> !there, true);
      String text = YamlWriter.write(model(written)).replace("$$", "$");
      Yaml.Fields service =
          form.read("compose.yaml", file -> Optional.of(text))
              .model()
              .object("services")
              .object("a");
      if (!(service.get("volumes").orElse(null) instanceof Yaml.Items items)
          || items.items().isEmpty()) {
        continue;
      }
      Yaml volume = resolved(items.items().get(0));
      if (POLICY.judge(model(volume), scope).refusals().isEmpty()) {
        allowed++;
        assertThat(Mount.of(volume).filter(EasedPathsTest::reachesOut)).as("%s", written).isEmpty();
      }
    }
    assertThat(allowed).isGreaterThan(PATHS / 20);
  }

  private static boolean reachesOut(Mount mount) {
    if (!mount.kind().equals("bind")) {
      return false;
    }
    Path path = Path.of(mount.source());
    boolean known =
        Set.of("/etc/localtime", "/etc/timezone", "/lib/modules").contains(path.toString());
    boolean read = mount.readOnly() && (known || path.startsWith("/usr"));
    return !read && !real(path).startsWith(FOLDER);
  }
}
