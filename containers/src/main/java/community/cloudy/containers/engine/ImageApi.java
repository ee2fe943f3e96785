package community.cloudy.containers.engine;

import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException.Code;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What can be done with images. {@code image} is a reference or an id. May be called from any
 * thread, and blocks; all methods throw {@link EngineException}.
 */
public final class ImageApi {
  /** What the engine says when an image comes to be, or gets a name, without a registry. */
  private static final Set<String> MAKING = Set.of("tag", "import", "load");

  private static final Duration REGISTRY_PATIENCE = Duration.ofSeconds(15);

  private final Connection connection;
  private final ContainerApi containers;
  private final InstantSource clock;
  private final Puller puller;
  // Ids of those that neighbours gave: without their registry's word they have no digest.
  private final Set<String> cameNear = ConcurrentHashMap.newKeySet();
  private volatile Predicate<Image> fetched = image -> false;

  ImageApi(Connection connection, ContainerApi containers, InstantSource clock) {
    this.connection = connection;
    this.containers = containers;
    this.clock = clock;
    puller = new Puller(connection, clock);
  }

  /** Returns all images, those without a name too. */
  public List<Image> list() {
    return connection.ask(
        Message.of("action-list-images"),
        client ->
            client.listImagesCmd().exec().stream()
                .map(Raw::of)
                .map(
                    raw ->
                        read(
                            raw,
                            Instant.ofEpochSecond(raw.number("Created")),
                            raw.textMap("Labels")))
                .toList());
  }

  /** Returns one. */
  public Image inspect(String image) {
    Raw raw = raw(image);
    return read(
        raw, raw.time("Created").orElse(Instant.EPOCH), raw.object("Config").textMap("Labels"));
  }

  /** Tells whether one is here. */
  public boolean isHere(String image) {
    return rawIfHere(image).isPresent();
  }

  private Optional<Raw> rawIfHere(String image) {
    try {
      return Optional.of(raw(image));
    } catch (EngineException e) {
      if (e.code() == Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Returns the name by which the engine finds one: the given one, or for a digest another under
   * which the same content came. Empty if it is not here.
   */
  public Optional<String> nameOf(String image) {
    if (isHere(image)) {
      return Optional.of(image);
    }
    String digest = image.substring(image.indexOf('@') + 1);
    return digest.equals(image)
        ? Optional.empty()
        : list().stream()
            .flatMap(here -> here.digests().stream())
            .filter(name -> name.endsWith("@" + digest))
            .findFirst();
  }

  /** Returns one, if {@link #nameOf} finds it. */
  public Optional<Image> find(String image) {
    return nameOf(image).map(this::inspect);
  }

  /** Gives the image {@code id} its {@link KeptName}, which {@code docker image prune} respects. */
  public String keep(String name, String id) {
    String kept = KeptName.of(name, id);
    if (!means(kept, id)) {
      tag(id, ImageReference.parse(kept));
    }
    return kept;
  }

  /** Tells whether a name means the image {@code id} now. */
  public boolean means(String name, String id) {
    return rawIfHere(name).filter(it -> it.text("Id").equals(id)).isPresent();
  }

  /** Returns the engine's architecture, as {@link Image#architecture} names it. */
  public String machine() {
    return connection.open(Message.of("action-list-images")).version().architecture();
  }

  /**
   * Has the engine ask an image's registry for it, without credentials; takes 15 seconds at most.
   */
  public Availability availability(ImageReference image) {
    return distribution(image).availability();
  }

  /** As {@link #availability}, but an image that is only for other processors counts as refused. */
  public Availability availabilityHere(ImageReference image) {
    Distribution found = distribution(image).withArchitecture(image);
    return found.isForeign(this::machine) ? Availability.REFUSED : found.availability();
  }

  /**
   * Refuses an image that is only for other processors, unless its registry does not tell. The
   * engine itself refuses only those that have an index.
   */
  public void requireRunnable(ImageReference image) {
    Distribution found = distribution(image).withArchitecture(image);
    if (found.isForeign(this::machine)) {
      String others = String.join(", ", found.architectures());
      throw new EngineException(
          Code.REGISTRY, Message.of("image-other-processor", image, others, machine()));
    }
  }

  private Distribution distribution(ImageReference image) {
    try {
      return connection.askApart(
          Message.of("action-inspect-image", image),
          REGISTRY_PATIENCE,
          http -> Distribution.ask(http, image));
    } catch (EngineException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return Distribution.UNKNOWN;
    }
  }

  /** Returns the paths at which one has its containers keep data in volumes. */
  public Set<String> volumes(String image) {
    return Set.copyOf(raw(image).object("Config").object("Volumes").values().keySet());
  }

  /**
   * Returns what a container of an image has if it says nothing else; empty if that is not here.
   */
  public Optional<Configuration> configuration(String image) {
    return rawIfHere(image).map(Configuration::read);
  }

  /** Takes in the images of a tar as {@code docker save} writes it. The tar is not closed. */
  public void load(InputStream tar) {
    load(tar, Duration.ZERO);
  }

  /** Takes in images like the other, for which the engine may take longer by {@code grace}. */
  public void load(InputStream tar, Duration grace) {
    connection.changeOn(
        Message.of("action-load-image"),
        grace,
        opened -> {
          ImageLoad.run(opened.http(), tar);
          return true;
        });
  }

  /**
   * Returns one as a tar that {@link #load} takes; to be closed. Some engines write all of it to
   * their disk before the first byte comes, for which they may take longer by {@code grace}.
   */
  public InputStream save(String image, Duration grace) {
    String name = Names.image(image);
    return connection.change(
        Message.of("action-save-image", name), grace, client -> client.saveImageCmd(name).exec());
  }

  /** Has {@code account} say of images whether they are known to have been fetched. */
  public void fetchedBy(Predicate<Image> account) {
    fetched = account;
  }

  /**
   * Tells whether one is only here: no registry and no neighbour is known to have it by that name.
   * A newer engine's store gives one that was made here a digest, too, which is its id.
   */
  public boolean isOnlyHere(String name) {
    Image image = inspect(name);
    String repository = ImageReference.parse(name).name() + "@";
    boolean known =
        image.digests().stream()
            .anyMatch(it -> it.startsWith(repository) && !it.endsWith("@" + image.id()));
    return !known && !cameNear.contains(image.id()) && !fetched.test(image);
  }

  /** Returns the ids of those of {@code images} that are here. */
  public Set<String> ids(Collection<String> images) {
    return images.stream()
        .flatMap(image -> nameOf(image).stream())
        .flatMap(image -> rawIfHere(image).stream())
        .map(image -> image.text("Id"))
        .collect(Collectors.toSet());
  }

  private Raw raw(String image) {
    String name = Names.image(image);
    return connection.ask(
        Message.of("action-inspect-image", name),
        client -> Raw.of(client.inspectImageCmd(name).exec()));
  }

  private static Image read(Raw raw, Instant created, Map<String, String> labels) {
    return new Image(
        raw.text("Id"),
        named(raw.texts("RepoTags")),
        named(raw.texts("RepoDigests")),
        created,
        raw.number("Size"),
        labels,
        raw.text("Architecture"));
  }

  private static List<String> named(List<String> names) {
    return names.stream().filter(name -> !name.startsWith("<none>")).toList();
  }

  /** Has images come from {@code source} where it has them; {@link ImageSource#NONE} ends that. */
  public void from(ImageSource source) {
    puller.from(source);
  }

  /**
   * Gets one from its registry, or from near by. An interrupt ends the pull; layers that are here
   * stay. One that this engine could not unpack is refused first, if its manifest can be read.
   *
   * @param progress hears how far it is, on another thread: each change of a layer's state, and its
   *     bytes five times a second at most
   */
  public Image pull(ImageReference image, Consumer<PullProgress> progress) {
    Puller.Came came = puller.pull(image, () -> digests(image), progress);
    came.near().ifPresent(near -> settle(image, near.toString(), came.isNamed()));
    Image here = inspect(nameOf(image.toString()).orElse(image.toString()));
    if (came.near().isPresent()) {
      cameNear.add(here.id());
    }
    return here;
  }

  private List<String> digests(ImageReference image) {
    return rawIfHere(image.address()).map(it -> it.texts("RepoDigests")).orElse(List.of());
  }

  /** Takes away the name by which one came, unless it has no other: engines give none by digest. */
  private void settle(ImageReference image, String near, boolean isNamed) {
    if (!isNamed && image.digest().isEmpty()) {
      tag(near, image);
    }
    if (isNamed || image.digest().isEmpty()) {
      remove(near, false);
    }
  }

  /**
   * Takes a name away from one, and its layers if no other name or container needs them.
   *
   * @param force whether also if a stopped container needs it, or by an id that has several names
   */
  public void remove(String image, boolean force) {
    String name = Names.image(image);
    connection.change(
        Message.of("action-remove-image", name),
        client -> client.removeImageCmd(name).withForce(force).exec());
  }

  /**
   * Returns whether one is known to be as a registry gave it: with a name that a registry knows,
   * and none that was given to it here. A newer engine's store does not tell; then it is unknown.
   */
  public boolean isAsFetched(Image image) {
    return cameNear.contains(image.id()) || (!image.digests().isEmpty() && named(image).isEmpty());
  }

  /**
   * Returns the images that were pulled, with the names they were pulled by, as far as the engine
   * remembers: the last 256 things that happened. What was also made or named here is left out.
   */
  public Map<String, Set<String>> pulled() {
    Set<String> names = new HashSet<>();
    Set<String> made = new HashSet<>();
    for (EngineEvent event : past()) {
      if (event.action().equals("pull")) {
        names.add(event.id());
      } else if (MAKING.contains(event.action())) {
        made.add(event.id());
      } else if (event.action().equals("delete")) {
        made.remove(event.id());
      }
    }
    Map<String, Set<String>> pulled = new HashMap<>();
    for (String name : names) {
      for (String id : ids(Set.of(name))) {
        pulled.computeIfAbsent(id, key -> new HashSet<>()).add(name);
      }
    }
    pulled.keySet().removeAll(made);
    return pulled;
  }

  private List<EngineEvent> past() {
    Queue<EngineEvent> events = new ConcurrentLinkedQueue<>();
    try (Feed<Event> feed =
        connection.stream(
            Message.of("action-read-image-events"),
            event -> events.add(EngineWatch.read(Raw.of(event))),
            (client, sink) ->
                client
                    .eventsCmd()
                    .withSince("0")
                    .withUntil(EngineWatch.since(now()))
                    .withEventTypeFilter(EventType.IMAGE)
                    .exec(sink))) {
      boolean unused = feed.await(connection.config().timeout());
      return List.copyOf(events);
    }
  }

  /** Returns the engine's own time: asked for events until a later one, it waits for that. */
  private Instant now() {
    return connection
        .ask(Message.of("action-read-engine-clock"), client -> Raw.of(client.infoCmd().exec()))
        .time("SystemTime")
        .orElseGet(clock::instant);
  }

  /** Removes the images that no container uses and that {@code may} go; never a volume. */
  public Pruned removeUnused(Predicate<Image> may) {
    Set<String> used = new HashSet<>();
    containers.list(Map.of()).forEach(container -> used.add(container.imageId()));
    List<String> removed = new ArrayList<>();
    long bytes = 0;
    for (Image image : list()) {
      if (!used.contains(image.id()) && may.test(image)) {
        List<String> gone = removeUnused(image);
        removed.addAll(gone);
        bytes += gone.isEmpty() ? 0 : image.size();
      }
    }
    return new Pruned(removed, bytes);
  }

  /** Returns when one got a name here last, or the end of time if it is gone. */
  private Optional<Instant> named(Image image) {
    try {
      return raw(image.id()).object("Metadata").time("LastTagTime");
    } catch (EngineException e) {
      if (e.code() == Code.NOT_FOUND) {
        return Optional.of(Instant.MAX);
      }
      throw e;
    }
  }

  private List<String> removeUnused(Image image) {
    List<String> names = image.tags().isEmpty() ? List.of(image.id()) : image.tags();
    List<String> removed = new ArrayList<>();
    for (String name : names) {
      try {
        remove(name, false);
        removed.add(name);
      } catch (EngineException e) {
        // Somebody has begun to use it, or removed it, meanwhile.
        if (e.code() != Code.CONFLICT && e.code() != Code.NOT_FOUND) {
          throw e;
        }
      }
    }
    return removed;
  }

  /** Gives one another name. */
  public void tag(String image, ImageReference name) {
    String from = Names.image(image);
    connection.change(
        Message.of("action-tag-image", from),
        client -> client.tagImageCmd(from, name.name(), name.tag().orElse("latest")).exec());
  }
}
