package community.cloudy.agent.updates;

import community.cloudy.agent.community.Services;
import community.cloudy.agent.containers.AppsHost;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.StackState;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.ShippedApps;
import community.cloudy.containers.apps.StickApps;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.StateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how versions run, tells neighbours, and updates the apps whose owners want that.
 * Thread-safe.
 */
public final class Updates implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Updates.class);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Set<Integer> NIGHT = Set.of(2, 3, 4, 5);

  private final Path file;
  private final Runs.Program cloudy;
  private final Services services;
  private final boolean tells;
  private final Optional<ContainerHost> host;
  private final InstantSource clock;
  private final TaskQueue timer = TaskQueue.serial("updates");
  private Optional<StateFile<Kept>> kept = Optional.empty();
  private int looks;

  /** When an app is updated. */
  public enum When {
    /** When somebody says so. */
    ASK,
    /** At night, once two neighbours have run the version for a week and none had trouble. */
    TRIED,
    /** Within an hour of when its catalogue here has it. */
    NOW
  }

  /** An installed app, and what is known of its newest version. */
  @Doc(name = "AppUpdates")
  public record Standing(
      String stack,
      String version,
      @Doc("The version in its catalogue; only if it differs.") Optional<String> newest,
      When when,
      @Doc("Neighbours' reports on the newest version, or else on the installed one.") Trial trial,
      @Doc("Why the installed version should no longer be relied on.") List<AppWarning> warnings) {}

  record Kept(List<Runs.Run> runs, Map<String, When> when) {}

  private record Installed(Stack stack, StackState state, AppInstaller.Standing standing) {
    Runs.Program installed() {
      return program(stack.name(), standing.installed().catalogue(), standing.installed().app());
    }

    Optional<Runs.Program> newest() {
      return standing
          .newest()
          .map(it -> program(stack.name(), it.offer().catalogue(), it.offer().app()));
    }

    Runs.Look look() {
      return switch (state) {
        case OK -> Runs.Look.WELL;
        case FAILING -> Runs.Look.ILL;
        default -> Runs.Look.IDLE;
      };
    }
  }

  /**
   * Does nothing by itself before {@link #begin}.
   *
   * @param tells whether neighbours hear of this node
   */
  public Updates(
      Path file,
      String version,
      Services services,
      boolean tells,
      Optional<ContainerHost> host,
      InstantSource clock) {
    this.file = file;
    cloudy = new Runs.Program("", "cloudy", version);
    this.services = services;
    this.tells = tells;
    this.host = host;
    this.clock = clock;
    host.ifPresent(
        it ->
            it.apps()
                .installer()
                .onUnwell(
                    (stack, offer) ->
                        note(runs -> runs.failed(program(stack, offer.catalogue(), offer.app())))));
  }

  private static Runs.Program program(String stack, String catalogue, App app) {
    return new Runs.Program(stack, catalogue + "/" + app.id().value(), app.version());
  }

  /** Tells what is known from before, and looks each hour. */
  public void begin() {
    if (Files.exists(file)) {
      timer.execute(() -> note(runs -> runs));
    }
    var unused = Recurring.begin(timer, HOUR, HOUR, this::look, log, "look after updates");
  }

  /** A damaged file stops no node: until it is repaired, nothing is updated by itself. */
  private synchronized StateFile<Kept> kept() {
    if (kept.isEmpty()) {
      kept = Optional.of(new StateFile<>(file, Kept.class, new Kept(List.of(), Map.of())));
    }
    return kept.get();
  }

  private void note(UnaryOperator<Runs> change) {
    try {
      Kept now = kept().change(it -> new Kept(change.apply(new Runs(it.runs())).runs(), it.when()));
      services.tellRuns(tells ? told(now).lines() : Map.of());
    } catch (RuntimeException e) {
      log.warn("Could not report the health of installed versions reason={}", e.getMessage());
    }
  }

  /**
   * Members could match the reports against known apps, so a private app is in them only by choice.
   */
  private Runs told(Kept now) {
    return new Runs(
        now.runs().stream()
            .filter(
                run ->
                    now.when().getOrDefault(run.program().owner(), When.ASK) != When.ASK
                        || !isPrivate(run.program().owner()))
            .toList());
  }

  private boolean isPrivate(String stack) {
    return host.flatMap(it -> it.stacks().access().get(stack))
        .filter(it -> it.isPrivate() || it.removed())
        .isPresent();
  }

  private List<Installed> apps() {
    return host.stream()
        .flatMap(
            it ->
                it.stacks().list().stream()
                    .flatMap(
                        stack ->
                            it
                                .apps()
                                .installer()
                                .standing(stack)
                                .map(
                                    standing ->
                                        new Installed(stack, it.probes().state(stack), standing))
                                .stream()))
        .toList();
  }

  /** Does what is done each hour. */
  public void look() {
    List<Installed> apps = apps();
    Map<Runs.Program, Runs.Look> now = new LinkedHashMap<>();
    apps.forEach(app -> now.put(app.installed(), app.look()));
    now.put(cloudy, Runs.Look.WELL);
    note(runs -> runs.after(now));
    kept()
        .change(
            it -> {
              Map<String, When> left = new TreeMap<>(it.when());
              if (host.isPresent()) {
                left.keySet().retainAll(apps.stream().map(app -> app.stack().name()).toList());
              }
              return new Kept(it.runs(), left);
            });
    if (looks++ % 24 == 0) {
      apps.stream()
          .filter(
              app ->
                  when(app) != When.ASK
                      || app.standing().installed().catalogue().equals(AppShelf.SHIPPED))
          .map(app -> app.standing().installed().catalogue())
          .distinct()
          .forEach(this::refresh);
    }
    apps().stream().filter(this::isDue).forEach(app -> update(app.stack().name()));
  }

  /** Stores of others are read each day anyway. */
  private void refresh(String catalogue) {
    AppsHost apps = host.orElseThrow().apps();
    try {
      apps.catalogues().get(catalogue).ifPresent(it -> apps.addCatalogue(it.source()));
    } catch (RuntimeException e) {
      log.info("catalogue not refreshed name={} reason={}", catalogue, e.getMessage());
    }
  }

  private When when(Installed app) {
    return kept().get().when().getOrDefault(app.stack().name(), When.ASK);
  }

  private boolean isDue(Installed app) {
    boolean isNight = NIGHT.contains(clock.instant().atZone(ZoneId.systemDefault()).getHour());
    // Also one that is in doubt, because the new version may be its fix.
    return Set.of(StackState.OK, StackState.FAILING).contains(StackState.of(app.stack()))
        && app.newest()
            .filter(newest -> !new Runs(kept().get().runs()).hasGivenUp(newest))
            .filter(
                newest ->
                    when(app) == When.NOW
                        || (when(app) == When.TRIED && isNight && trial(newest).isProven()))
            .isPresent();
  }

  /** What takes a person, such as a new field or a changed file, is refused as it is for them. */
  private void update(String stack) {
    AppsHost apps = host.orElseThrow().apps();
    try {
      String version =
          host.orElseThrow()
              .stacks()
              .asJob(
                  "app.update",
                  stack,
                  Progress.NONE,
                  job ->
                      apps.installer()
                          .update(
                              stack,
                              Map.of(),
                              false,
                              List.of(),
                              "automatic",
                              () -> apps.saving(stack, true, job),
                              job));
      log.info("app updated stack={} version={}", stack, version);
    } catch (RuntimeException e) {
      log.warn("app not updated stack={} reason={}", stack, e.getMessage());
    }
  }

  private Trial trial(Runs.Program program) {
    return Trial.of(program, services.runs());
  }

  /** Returns what neighbours have found of a version of Cloudy. */
  public Trial ofCloudy(String version) {
    return trial(new Runs.Program("", cloudy.what(), version));
  }

  /** Returns apps in the order in which people are likely to want them. */
  public List<AppCard> byUse(List<AppCard> cards) {
    List<Map<String, String>> told = services.runs();
    Map<AppCard, Integer> uses = new HashMap<>();
    cards.forEach(
        card ->
            uses.put(
                card,
                Trial.of(
                        new Runs.Program(
                            "", card.catalogue() + "/" + card.id().value(), card.version()),
                        told)
                    .well()));
    return cards.stream()
        .sorted(
            Comparator.comparing((AppCard card) -> !card.catalogue().equals(StickApps.NAME))
                .thenComparing(ShippedApps::isUnfeatured)
                .thenComparing(card -> -uses.getOrDefault(card, 0))
                .thenComparing(card -> ShippedApps.rank(card.id())))
        .toList();
  }

  /** Returns all installed apps; blocks. */
  public List<Standing> list() {
    List<Map<String, String>> told = services.runs();
    return apps().stream()
        .map(
            app ->
                new Standing(
                    app.stack().name(),
                    app.installed().version(),
                    app.newest().map(Runs.Program::version),
                    when(app),
                    Trial.of(app.newest().orElse(app.installed()), told),
                    AppWarning.of(
                        host.orElseThrow()
                            .apps()
                            .warnings(
                                app.standing().installed().app(),
                                app.standing()
                                    .newest()
                                    .map(it -> it.offer().app())
                                    .orElse(app.standing().installed().app())))))
        .toList();
  }

  /** Says when the app of a stack is updated; tells whether there is one. Blocks. */
  public boolean choose(String stack, When when) {
    boolean isApp = apps().stream().anyMatch(app -> app.stack().name().equals(stack));
    if (isApp) {
      kept()
          .change(
              it -> {
                Map<String, When> all = new TreeMap<>(it.when());
                all.put(stack, when);
                return new Kept(it.runs(), all);
              });
    }
    return isApp;
  }

  @Override
  public void close() {
    timer.close();
  }
}
