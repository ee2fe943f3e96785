package community.cloudy.containers.data;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Mounted;
import community.cloudy.containers.data.DataEntry.Status;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of place against every operation, on real folders and links, without an engine. */
final class DataPlanTest {
  private static final String NAMELESS = "a".repeat(64);

  @TempDir Path root;
  private final List<Volume> volumes = new ArrayList<>();
  private final List<Mount> made = new ArrayList<>();
  private final Set<Path> ofStacks = new HashSet<>();
  private final Set<Path> ofContainers = new HashSet<>();
  private final Set<Path> excluded = new HashSet<>();
  private final Set<Path> included = new HashSet<>();
  private final List<String> skipped = new ArrayList<>();

  @BeforeEach
  void layOut() throws IOException {
    root = root.toRealPath();
    for (String folder :
        List.of("home/data", "srv/data/sub", "srv/cloud/disk", "secret", "node/backups")) {
      Files.createDirectories(root.resolve(folder));
    }
    Files.createFile(root.resolve("home/file"));
    Files.createFile(root.resolve("srv/file"));
    for (String link :
        List.of(
            "home/link>srv/data",
            "home/inner>home/data",
            "home/to-file>srv/file",
            "home/to-cloud>srv/cloud",
            "home/ungranted>secret",
            "home/data/planted>srv/data",
            "srv/link>srv/data",
            "srv/to-node>node",
            "srv/data/planted>secret")) {
      String[] ends = link.split(">", 2);
      Files.createSymbolicLink(root.resolve(ends[0]), root.resolve(ends[1]));
    }
  }

  private DataPlan plan(String service, String rest) {
    Exceptions granted =
        new Exceptions(
            Stream.of("srv/data", "srv/file", "srv/cloud")
                .map(
                    it ->
                        new Exceptions.Granted(
                            Grant.parse("bind:" + root.resolve(it)), "anna", Instant.EPOCH))
                .toList());
    List<Mounted> mounted =
        List.of(
            new Mounted(Path.of("/"), "8:1"),
            new Mounted(root.resolve("srv/data/sub"), "8:1"),
            new Mounted(root.resolve("srv/cloud/disk"), "8:17"),
            new Mounted(root.resolve("engine/shop_split/disk"), "8:33"));
    DataFacts facts =
        new DataFacts(
            root.resolve("home"),
            true,
            volumes,
            Map.of("app", made),
            LinkedFolders.NONE,
            it -> PathFacts.of(it, mounted),
            () -> granted,
            new OtherWriters(() -> ofStacks, () -> ofContainers, any -> false));
    String model = "services: {app: {%s}}\n%s".formatted(service, rest).replace("~", root + "/");
    return DataPlan.of("shop", YamlReader.read("run.yaml", model), facts)
        .with(
            new BackupRules(
                skipped, excluded, included, false, List.of(root.resolve("node/backups"))));
  }

  private void volume(String name, String project, Map<String, String> options) throws IOException {
    Path path = Files.createDirectories(root.resolve("engine/" + name));
    volumes.add(
        new Volume(
            name,
            "local",
            path.toString(),
            project.isEmpty()
                ? Map.of()
                : Map.of(ComposeLabels.PROJECT, project, ComposeLabels.VOLUME, "v"),
            options));
  }

  /** Mounts a host path in one of the ways that Compose has. */
  private DataPlan mounting(String spelling, String path, boolean readOnly) throws IOException {
    volumes.clear();
    made.clear();
    String source = root.resolve(path).toString();
    String mode = readOnly ? ":ro" : "";
    Map<String, String> bound = Map.of("type", "none", "o", "bind", "device", source);
    switch (spelling) {
      case "short" -> {
        return plan("volumes: ['%s/:/x%s']".formatted(source, mode), "");
      }
      case "long" -> {
        return plan(
            "volumes: [{type: bind, source: '%s', target: /x, read_only: %s}]"
                .formatted(source, readOnly),
            "");
      }
      case "volumes_from" -> {
        made.add(new Mount(Mount.Kind.BIND, source, "/x", readOnly, Map.of()));
        return plan("volumes_from: [other]", "");
      }
      case "external" -> {
        volume("theirs", "", bound);
        return plan(
            "volumes: ['v:/x%s']".formatted(mode), "volumes: {v: {external: true, name: theirs}}");
      }
      default -> {
        volume("shop_v", "shop", bound);
        return plan(
            "volumes: ['v:/x%s']".formatted(mode),
            "volumes: {v: {driver_opts: {type: none, o: bind, device: '%s'}}}".formatted(source));
      }
    }
  }

  private static List<DataEntry> besideHome(DataPlan plan) {
    return plan.entries().stream().filter(it -> !it.isHome()).toList();
  }

  /**
   * Names the operations that read or change the files of the one place beside the stack's folder.
   */
  private static String operations(DataPlan plan) {
    assertThat(besideHome(plan)).hasSize(1);
    DataEntry it = besideHome(plan).get(0);
    boolean saved = plan.saved().contains(it.place());
    boolean restored = saved && plan.target(it.place().key()).equals(Optional.of(it.place()));
    Map<String, Boolean> all = new LinkedHashMap<>();
    all.put("backup", saved);
    all.put(plan.isKeptByRestore(it) ? "fill" : "restore", restored);
    all.put("rollback", restored && !it.isReadOnly() && !plan.notRolledBack().contains(it));
    all.put("move", plan.movable().contains(it));
    all.put("delete", plan.removed().contains(it) && !it.isShared());
    all.put("no-test", plan.unconfined(false).contains(it));
    all.put("red", plan.leftOutOf(plan.saved()).contains(it) && it.status().hasData());
    all.values().removeIf(applies -> !applies);
    return String.join(" ", all.keySet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      srv/data       | false | srv/data       | SAVED       | backup fill rollback no-test
      srv/link       | false | srv/data       | SAVED       | backup fill rollback no-test
      home/link      | false | srv/data       | SAVED       | backup fill rollback no-test
      home/link/sub  | false | home/link/sub  | UNSAFE_LINK | no-test red
      srv/cloud      | false | srv/cloud      | SAVED       | backup fill rollback no-test
      home/to-cloud  | false | srv/cloud      | SAVED       | backup fill rollback no-test
      srv/file       | false | srv/file       | SAVED       | backup fill rollback no-test
      home/to-file   | false | srv/file       | SAVED       | backup fill rollback no-test
      home/ungranted | false | home/ungranted | UNSAFE_LINK | no-test red
      node           | false | node           | HOLDS_NODE  | no-test red
      srv/to-node    | false | node           | HOLDS_NODE  | no-test red
      srv/gone       | false | srv/gone       | ABSENT      | no-test
      /dev           | false | /dev           | NO_DATA     | no-test
      srv/data       | true  | srv/data       | SAVED       | backup fill no-test
      home/link      | true  | srv/data       | SAVED       | backup fill no-test
      srv/file       | true  | srv/file       | SAVED       | backup fill no-test
      node           | true  | node           | HOLDS_NODE  | no-test red
      """)
  void everySpellingOfAHostPathHasOneOutcome(
      String path, boolean readOnly, String location, Status status, String operations)
      throws IOException {
    for (String spelling : List.of("short", "long", "volumes_from", "external", "driver_opts")) {
      DataPlan plan = mounting(spelling, path, readOnly);

      assertThat(operations(plan)).as(spelling).isEqualTo(operations);
      DataEntry entry = besideHome(plan).get(0);
      assertThat(entry.status()).as(spelling).isEqualTo(status);
      assertThat(entry.location()).as(spelling).isEqualTo(root.resolve(location));
      assertThat(entry.facts().disks()).hasSize(location.equals("srv/cloud") ? 1 : 0);
      // Existing failovers go on with their bound volumes.
      boolean replicated = spelling.equals("driver_opts") && status != Status.UNSAFE_LINK;
      assertThat(plan.replicated().contains(entry.place())).isEqualTo(replicated);
      assertThat(plan.notReplicated()).hasSize(replicated ? 0 : 1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"home", "home/data", "home/inner", "home/file"})
  void aPartOfTheStacksFolderGoesWithThatFolder(String path) throws IOException {
    for (String spelling : List.of("short", "long", "volumes_from", "driver_opts")) {
      DataPlan plan = mounting(spelling, path, false);

      assertThat(plan.saved()).extracting(Place::key).contains(Place.STACK_FOLDER);
      assertThat(plan.saved()).isEqualTo(plan.savedAndOwn()).isEqualTo(plan.replicated());
      assertThat(plan.removed()).isEqualTo(plan.entries()).noneMatch(plan::isKeptByRestore);
      assertThat(plan.unconfined(false)).isEmpty();
      assertThat(plan.movable()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {}                         | shop_v     | shop | true  | backup restore rollback move delete
      {name: chosen}             | chosen     | shop | true  | backup restore rollback move delete
      {name: shop_split}         | shop_split | shop | true  | backup restore rollback delete
      {}                         | shop_v     | ''   | false | backup fill rollback no-test
      {name: chosen}             | chosen     | blog | false | backup fill rollback no-test
      {external: true}           | v          | ''   | false | backup fill rollback no-test
      {external: {name: shop_x}} | shop_x     | ''   | false | backup fill rollback no-test
      """)
  void aVolumeIsTheStacksIfTheEngineSaysSo(
      String declared, String name, String project, boolean replicated, String operations)
      throws IOException {
    volume(name, project, Map.of());
    DataPlan plan = plan("volumes: ['v:/x']", "volumes: {v: " + declared + "}");

    assertThat(operations(plan)).isEqualTo(operations);
    assertThat(plan.replicated()).hasSize(replicated ? 2 : 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"image: with-volume", "volumes: [/x]", "volumes_from: [other]"})
  void anAnonymousVolumeIsTheStacksOwn(String service) throws IOException {
    volume(NAMELESS, "", Map.of());
    made.add(new Mount(Mount.Kind.VOLUME, NAMELESS, "/x", false, Map.of()));

    assertThat(operations(plan(service, ""))).isEqualTo("backup restore rollback move delete");
    ofContainers.add(Path.of(NAMELESS));
    assertThat(operations(plan(service, ""))).contains("no-test");
  }

  @Test
  void aMovedVolumeStaysTheStacksOwn() throws IOException {
    assertThat(operations(mounting("driver_opts", "srv/cloudy-data/shop.1/shop_v", false)))
        .isEqualTo("backup restore rollback move delete");
  }

  @Test
  void memoryIsInNoBackup() throws IOException {
    made.add(new Mount(Mount.Kind.TMPFS, "", "/b", false, Map.of()));
    assertThat(besideHome(plan("tmpfs: [/a], volumes: [{type: tmpfs, target: /b}]", ""))).isEmpty();

    volume("shop_v", "shop", Map.of("type", "tmpfs", "device", "tmpfs"));
    assertThat(operations(plan("volumes: ['v:/x']", "volumes: {v: {}}"))).isEqualTo("delete");
  }

  @ParameterizedTest
  @CsvSource({
    "secrets,home/file,0",
    "secrets,srv/file,1",
    "configs,home/to-file,1",
    "configs,srv/cloud,1"
  })
  void secretsAndConfigsOutsideTheStacksFolderAreSaved(String part, String path, int outside) {
    made.add(new Mount(Mount.Kind.BIND, root.resolve(path).toString(), "/s", true, Map.of()));
    DataPlan plan = plan(part + ": [s]", part + ": {s: {file: '~" + path + "'}}");

    assertThat(besideHome(plan))
        .hasSize(outside)
        .allMatch(it -> it.isReadOnly() && plan.target(it.place().key()).isPresent());
    assertThat(plan.notReplicated()).hasSize(outside);
    assertThat(plan.leftOutOf(plan.saved())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/localtime,true",
    "/etc/timezone,true",
    "/lib/modules,true",
    "/usr/share/zoneinfo,true",
    "/var/lib/docker/containers,true",
    "/var/lib/docker/volumes,true",
    "/var/lib/docker/volumes/blog_db/_data,false",
    "/etc/ssl/certs/shop.pem,false",
    "/etc/shop/config.yml,false",
    "/usr/share/hassio,false"
  })
  void onlyTheSystemsOwnFilesAreNeitherSavedNorRestored(String path, boolean isSystems) {
    DataPlan plan = plan("volumes: ['%s:/x:ro']".formatted(path), "");

    assertThat(besideHome(plan).get(0).status() == Status.NO_DATA).isEqualTo(isSystems);
    for (Place place : List.of(Place.folder("", path), Place.file("", path))) {
      assertThat(plan.target(SharedKey.of(place).key()).isEmpty()).isEqualTo(isSystems);
    }
  }

  @Test
  void aFolderThatIsOnlyReadDoesNotStandForAWritableOneInIt() {
    DataPlan plan = plan("volumes: ['~srv/data:/a:ro', '~srv/data/sub:/b']", "");

    assertThat(besideHome(plan)).extracting(DataEntry::status).containsOnly(Status.SAVED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"home/data", "srv/data"})
  void aLinkThatTheStackCanWriteIsNeverFollowed(String outer) {
    DataPlan plan = plan("volumes: ['~%s:/a', '~%s/planted:/b']".formatted(outer, outer), "");

    assertThat(plan.leftOutOf(plan.saved()))
        .singleElement()
        .satisfies(
            it -> {
              assertThat(it.status()).isEqualTo(Status.UNSAFE_LINK);
              assertThat(plan.target(it.place().key())).isEmpty();
            });
    assertThat(plan.links().targets()).isEmpty();
  }

  @Test
  void aLinkThatAnotherContainerCanWriteLeadsToNothingUngranted() throws IOException {
    ofContainers.add(root.resolve("srv/data"));

    assertThat(operations(mounting("short", "srv/data/planted", false))).isEqualTo("no-test red");
  }

  @ParameterizedTest
  @ValueSource(strings = {"srv", "srv/data", "srv/data/sub"})
  void whatOthersWriteIsNotRolledBack(String theirs) throws IOException {
    ofStacks.add(root.resolve(theirs));

    assertThat(operations(mounting("short", "home/link", false)))
        .isEqualTo(operations(mounting("driver_opts", "srv/link", false)))
        .isEqualTo("backup fill no-test");
  }

  @Test
  void aVolumeThatAnotherStackWritesIsNeitherReplacedNorDeleted() throws IOException {
    volume("shop_v", "shop", Map.of());
    ofStacks.add(Path.of("shop_v"));

    assertThat(operations(plan("volumes: ['v:/x']", "volumes: {v: {}}")))
        .isEqualTo("backup fill move");
  }

  @Test
  void aNestedMountIsSavedOnceAndAloneIfTheOuterOneIsExcluded() {
    String nested = "volumes: ['~srv/data:/a', '~srv/data/sub:/b']";
    assertThat(besideHome(plan(nested, "")))
        .extracting(DataEntry::status)
        .containsExactly(Status.SAVED, Status.INSIDE_SAVED);

    excluded.add(root.resolve("srv/data"));
    assertThat(besideHome(plan(nested, "")))
        .extracting(DataEntry::status)
        .containsExactly(Status.EXCLUDED, Status.SAVED);
  }

  @Test
  void aFolderInTwoSpellingsIsRestoredOnceUnlessTheOuterPlaceLacksIt() {
    DataPlan twice = plan("volumes: ['~srv/data:/a', '~srv/link:/b']", "");
    assertThat(twice.saved()).hasSize(3);
    assertThat(twice.outermost(twice.saved(), Exclusions.NONE)).hasSize(2);

    DataPlan nested = plan("volumes: ['~srv/data:/a', '~srv/link/sub:/b']", "");
    List<Place> both = besideHome(nested).stream().map(DataEntry::place).toList();
    assertThat(nested.outermost(both, Exclusions.NONE)).containsExactly(both.get(0));
    assertThat(nested.outermost(both, new Exclusions(Map.of(both.get(0).key(), List.of("sub")))))
        .isEqualTo(both);
  }

  @Test
  void aVolumeThatTheAppSkipsIsOnlyInReplicasUnlessTheOwnerIncludesIt() throws IOException {
    volume("shop_v", "shop", Map.of());
    skipped.add("v");
    DataPlan plan = plan("volumes: ['v:/x']", "volumes: {v: {}}");

    assertThat(operations(plan)).isEqualTo("move delete");
    assertThat(plan.replicated()).hasSize(2);
    included.add(Path.of("shop_v"));
    assertThat(operations(plan("volumes: ['v:/x']", "volumes: {v: {}}"))).startsWith("backup");
  }
}
