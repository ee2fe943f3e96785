package community.cloudy.containers.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackNames;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an archive holds: {@code manifest.json}, its last entry.
 *
 * @param stack the stack's name
 * @param made when
 * @param reason why: {@code asked}, {@code scheduled}, {@code before update} and the like
 * @param files the stack's own files
 * @param data what its containers keep
 * @param images what its containers were made of
 * @param composeFile the name of the Compose file among its files; empty if there is no stack, only
 *     data that a removed one left
 * @param leftOut places where the stack may have data that are not in the archive
 * @param swarm whether a Swarm ran it
 * @param savedImages those of its images that are in the archive, since no registry has them
 * @param access who could open its web sites; empty if that is not known
 * @param tenant the login of the tenant whose stack it was, or an empty text for the node's own;
 *     absent in backups of earlier releases
 * @param pins the very images that ran on its data; none in backups of earlier releases
 */
public record Manifest(
    String stack,
    Instant made,
    String reason,
    List<Part> files,
    List<Data> data,
    List<String> images,
    String composeFile,
    List<LeftOut> leftOut,
    boolean swarm,
    List<Image> savedImages,
    Optional<StackAccess> access,
    Optional<String> tenant,
    List<ImagePin> pins) {
  public static final String NAME = "manifest.json";
  public static final int MAX = 256 * 1024;

  public static final String FILES = "files/";
  static final String DATA = "data/";
  static final String IMAGES = "images/";
  private static final int FORMAT = 3;
  private static final int FIRST_FORMAT = 1;
  private static final int MAX_PARTS = 128;
  private static final int MAX_PLACE = 4096;
  private static final ObjectMapper MAPPER =
      new ObjectMapper(
          JsonFactory.builder()
              .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxNestingDepth(6).maxStringLength(4096).build())
              .build());

  /**
   * An entry of the archive.
   *
   * @param name in the archive
   * @param sha256 in lower-case hexadecimal; empty for data in the repository, which has a hash for
   *     each piece of them
   * @param size bytes, unpacked; for data in the repository, those on the disk
   */
  public record Part(String name, String sha256, long size) {
    /** Checks the form. */
    public Part {
      if (!name.matches("(files|data|images)/[^\\p{Cntrl}\\\\]{1,255}")
          || !sha256.matches("([0-9a-f]{64})?")
          || size < 0) {
        throw new IllegalArgumentException("a part is out of bounds");
      }
    }
  }

  /**
   * A place that is not saved.
   *
   * @param size bytes on the disk; -1 where they could not be counted
   */
  public record LeftOut(String place, long size) {
    /** Checks the bounds. */
    public LeftOut {
      if (place.isEmpty() || place.length() > MAX_PLACE || size < -1) {
        throw new IllegalArgumentException("a place that is left out is out of bounds");
      }
    }
  }

  /**
   * The data of one volume, or of the stack's folder.
   *
   * @param part a tar whose root is the folder named {@code root}
   * @param volume its name in compose.yaml; {@link Place#STACK_FOLDER} for the folder
   * @param name its name at the engine, where that was chosen; empty where Compose made it up
   * @param shared the host folder or external volume that it is, for people; else empty
   * @param moved the folder on another disk that the volume was moved to; else empty
   * @param excluded the folders in it that were saved without their contents
   */
  public record Data(
      Part part,
      String volume,
      String name,
      String root,
      String shared,
      String moved,
      List<String> excluded) {
    /** Returns the data of a place that was saved whole. */
    public Data(Part part, String volume, String name, String root, String shared, String moved) {
      this(part, volume, name, root, shared, moved, List.of());
    }

    /** Returns the data of a place that is the stack's own, and was not moved. */
    public Data(Part part, String volume, String name, String root) {
      this(part, volume, name, root, "", "");
    }

    /** Checks the form. */
    public Data {
      excluded = List.copyOf(excluded);
      if (!(volume.equals(Place.STACK_FOLDER) || volume.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}"))
          || !name.matches("([a-zA-Z0-9][a-zA-Z0-9_.-]{0,127})?")
          || !root.matches("[^/\\p{Cntrl}]{1,255}")
          || moved.indexOf('\0') >= 0
          || !excluded.stream().allMatch(Exclusions::isLiteral)
          || root.equals("..")
          || root.equals(".")) {
        throw new IllegalArgumentException("a volume's entry is out of bounds");
      }
    }

    Data with(Part other) {
      return new Data(other, volume, name, root, shared, moved, excluded);
    }
  }

  /**
   * An image that was made on the box.
   *
   * @param part it, as {@code docker save} writes it
   * @param name by which the stack has it
   * @param id its content's, as that engine had it
   * @param services those that are made of it and say how to build it; none if they only name it
   * @param architecture of the machines that can run it, as the engine calls it
   */
  public record Image(
      Part part, String name, String id, List<String> services, String architecture) {
    /** Checks the form. */
    public Image {
      services = List.copyOf(services);
      boolean plain = services.stream().allMatch(it -> it.matches("[a-zA-Z0-9._-]{1,128}"));
      if (!plain
          || !id.matches("sha256:[0-9a-f]{64}")
          || !architecture.matches("[a-z0-9_]{0,40}")) {
        throw new IllegalArgumentException("an image's entry is out of bounds");
      }
      try {
        ImageReference unused = ImageReference.parse(name);
      } catch (EngineException e) {
        throw new IllegalArgumentException("an image's name is out of bounds", e);
      }
    }

    Image with(Part other) {
      return new Image(other, name, id, services, architecture);
    }
  }

  /** Returns one that knows its images only by name. */
  public Manifest(
      String stack,
      Instant made,
      String reason,
      List<Part> files,
      List<Data> data,
      List<String> images,
      String composeFile,
      List<LeftOut> leftOut,
      boolean swarm,
      List<Image> savedImages,
      Optional<StackAccess> access,
      Optional<String> tenant) {
    this(
        stack,
        made,
        reason,
        files,
        data,
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages,
        access,
        tenant,
        List.of());
  }

  /** Returns one that does not say whose stack it was. */
  public Manifest(
      String stack,
      Instant made,
      String reason,
      List<Part> files,
      List<Data> data,
      List<String> images,
      String composeFile,
      List<LeftOut> leftOut,
      boolean swarm,
      List<Image> savedImages,
      Optional<StackAccess> access) {
    this(
        stack,
        made,
        reason,
        files,
        data,
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages,
        access,
        Optional.empty());
  }

  /** Returns one without access rules. */
  public Manifest(
      String stack,
      Instant made,
      String reason,
      List<Part> files,
      List<Data> data,
      List<String> images,
      String composeFile,
      List<LeftOut> leftOut,
      boolean swarm,
      List<Image> savedImages) {
    this(
        stack,
        made,
        reason,
        files,
        data,
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages,
        Optional.empty());
  }

  /** Checks how much there is and that no part is there twice. */
  public Manifest {
    files = List.copyOf(files);
    data = List.copyOf(data);
    images = List.copyOf(images);
    leftOut = List.copyOf(leftOut);
    savedImages = List.copyOf(savedImages);
    pins = List.copyOf(pins);
    Set<String> names = new HashSet<>();
    for (Part part : files) {
      check(part.name().startsWith(FILES) && names.add(part.name()));
    }
    for (Data volume : data) {
      check(volume.part().name().startsWith(DATA) && names.add(volume.part().name()));
    }
    for (Image image : savedImages) {
      check(image.part().name().startsWith(IMAGES) && names.add(image.part().name()));
    }
    check(names.size() <= MAX_PARTS && StackNames.isOne(stack));
    check(reason.matches("[a-z ]{1,40}") && images.size() <= MAX_PARTS);
    check(composeFile.isEmpty() ? files.isEmpty() : names.contains(FILES + composeFile));
  }

  private static void check(boolean sound) {
    if (!sound) {
      throw new IllegalArgumentException("the manifest is out of bounds");
    }
  }

  /** Returns the same of other parts, by their names. */
  public Manifest with(Map<String, Part> other) {
    return new Manifest(
        stack,
        made,
        reason,
        files.stream().map(it -> other.getOrDefault(it.name(), it)).toList(),
        data.stream().map(it -> it.with(other.getOrDefault(it.part().name(), it.part()))).toList(),
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages.stream()
            .map(it -> it.with(other.getOrDefault(it.part().name(), it.part())))
            .toList(),
        access,
        tenant,
        pins);
  }

  /** Returns the same with the stack's access rules and its tenant as they are now. */
  public Manifest withAccess(Stacks stacks) {
    return new Manifest(
        stack,
        made,
        reason,
        files,
        data,
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages,
        stacks.access().forBackup(stack),
        Optional.of(new Ownership(stacks).tenant(stack)),
        pins);
  }

  Manifest withPins(List<ImagePin> these) {
    return new Manifest(
        stack,
        made,
        reason,
        files,
        data,
        images,
        composeFile,
        leftOut,
        swarm,
        savedImages,
        access,
        tenant,
        these);
  }

  /** Tells whether the image of a pin is in the backup. */
  boolean holds(ImagePin pin) {
    return savedImages.stream().anyMatch(it -> it.id().equals(pin.id()));
  }

  /** Returns all parts. */
  public List<Part> parts() {
    List<Part> parts = new ArrayList<>(files);
    data.forEach(volume -> parts.add(volume.part()));
    savedImages.forEach(image -> parts.add(image.part()));
    return parts;
  }

  /** Returns how many bytes all of it has, unpacked. */
  public long size() {
    return parts().stream().mapToLong(Part::size).sum();
  }

  /** Returns the folders that it has without their contents. */
  public Exclusions excluded() {
    return new Exclusions(
        data.stream()
            .collect(Collectors.toMap(Data::volume, Data::excluded, (first, again) -> first)));
  }

  public BackupKind kind() {
    return BackupKind.of(reason);
  }

  public byte[] write() {
    ObjectNode root = MAPPER.createObjectNode();
    root.put("format", FORMAT).put("stack", stack).put("made", made.toString());
    root.put("reason", reason);
    files.forEach(part -> put(root.withArray("files").addObject(), part));
    data.forEach(volume -> put(root.withArray("data").addObject(), volume));
    images.forEach(image -> root.withArray("images").add(image));
    root.put("compose_file", composeFile);
    leftOut.forEach(
        it ->
            root.withArray("left_out").addObject().put("place", it.place()).put("size", it.size()));
    access.ifPresent(it -> root.set("access", it.json()));
    tenant.ifPresent(login -> root.put("tenant", login));
    pins.forEach(pin -> put(root.withArray("pins").addObject(), pin));
    if (swarm) {
      root.put("swarm", true);
    }
    for (Image image : savedImages) {
      ObjectNode node = put(root.withArray("saved_images").addObject(), image.part());
      node.put("image", image.name())
          .put("id", image.id())
          .put("architecture", image.architecture());
      image.services().forEach(node.withArray("services")::add);
    }
    return (root.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static void put(ObjectNode node, ImagePin pin) {
    node.put("service", pin.service()).put("image", pin.name()).put("id", pin.id());
    node.put("digest", pin.digest()).put("built", pin.built()).put("machine", pin.machine());
  }

  private static void put(ObjectNode node, Data data) {
    put(node, data.part())
        .put("volume", data.volume())
        .put("as", data.name())
        .put("root", data.root());
    if (!data.shared().isEmpty()) {
      node.put("shared", data.shared());
    }
    if (!data.moved().isEmpty()) {
      node.put("moved", data.moved());
    }
    data.excluded().forEach(it -> node.withArray("excluded").add(it));
  }

  private static ObjectNode put(ObjectNode node, Part part) {
    return node.put("name", part.name()).put("sha256", part.sha256()).put("size", part.size());
  }

  /**
   * Reads a manifest.
   *
   * @throws IllegalArgumentException if it is none, or one of a later format
   */
  public static Manifest read(byte[] json) {
    try (JsonParser parser = MAPPER.createParser(json)) {
      JsonNode root = MAPPER.readTree(parser);
      int format = root.path("format").asInt();
      if (format < FIRST_FORMAT || format > FORMAT) {
        throw new IllegalArgumentException("its format is not known here");
      }
      List<Part> files = new ArrayList<>();
      root.path("files").forEach(node -> files.add(part(node)));
      List<Data> data = new ArrayList<>();
      root.path("data")
          .forEach(
              node ->
                  data.add(
                      new Data(
                          part(node),
                          node.path("volume").asText(),
                          node.path("as").asText(),
                          node.path("root").asText(),
                          node.path("shared").asText(),
                          node.path("moved").asText(),
                          node.path("excluded").valueStream().map(JsonNode::asText).toList())));
      List<String> images = new ArrayList<>();
      root.path("images").forEach(node -> images.add(node.asText()));
      List<LeftOut> leftOut = new ArrayList<>();
      root.path("left_out")
          .forEach(
              node ->
                  leftOut.add(
                      new LeftOut(node.path("place").asText(), node.path("size").asLong(-1))));
      return new Manifest(
          root.path("stack").asText(),
          Instant.parse(root.path("made").asText()),
          root.path("reason").asText(),
          files,
          data,
          images,
          composeFile(root, files),
          leftOut,
          root.path("swarm").asBoolean(),
          savedImages(root),
          Optional.ofNullable(root.get("access")).map(it -> StackAccess.read(it.toString())),
          Optional.ofNullable(root.get("tenant")).map(JsonNode::asText),
          root.path("pins").valueStream().map(Manifest::pin).toList());
    } catch (IOException | DateTimeException e) {
      throw new IllegalArgumentException("its manifest cannot be read", e);
    }
  }

  private static List<Image> savedImages(JsonNode root) {
    List<Image> images = new ArrayList<>();
    for (JsonNode node : root.path("saved_images")) {
      List<String> services = new ArrayList<>();
      node.path("services").forEach(service -> services.add(service.asText()));
      String name = node.path("image").asText();
      String id = node.path("id").asText();
      images.add(new Image(part(node), name, id, services, node.path("architecture").asText()));
    }
    return images;
  }

  /** Returns the Compose file's name; archives of the first format do not say which it is. */
  private static String composeFile(JsonNode root, List<Part> files) {
    if (root.has("compose_file")) {
      return root.path("compose_file").asText();
    }
    Set<String> names = new HashSet<>();
    files.forEach(part -> names.add(part.name().substring(FILES.length())));
    return StackFiles.COMPOSE_FILES.stream()
        .filter(names::contains)
        .findFirst()
        .or(() -> names.stream().filter(it -> it.matches("[^/]+\\.ya?ml")).sorted().findFirst())
        .orElse("");
  }

  private static Part part(JsonNode node) {
    return new Part(
        node.path("name").asText(), node.path("sha256").asText(), node.path("size").asLong(-1));
  }

  private static ImagePin pin(JsonNode node) {
    return new ImagePin(
        node.path("service").asText(),
        node.path("image").asText(),
        node.path("id").asText(),
        node.path("digest").asText(),
        node.path("built").asBoolean(),
        node.path("machine").asText());
  }
}
