package community.cloudy.agent.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.state.StateFile;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a restore from a neighbour brings, and how far it is: so it goes on after whatever has ended
 * it, and replaces nothing that people have used since.
 *
 * @param owner the hash of the key that opens the copies
 * @param node whose copies they are; empty before it is known
 * @param copy of the node itself
 * @param made when that was made
 * @param asOf what was asked for; empty means the newest
 * @param placed whether this box is the node by now
 * @param stacks what follows
 */
public record RestorePlan(
    String owner,
    String node,
    String copy,
    Instant made,
    String asOf,
    boolean placed,
    List<Part> stacks) {
  private static final int MOST = 1 << 20;

  /**
   * A stack.
   *
   * @param copy at the neighbour
   * @param backup the id of its backup, once that is here
   * @param isBack whether it runs here with its data
   */
  public record Part(
      String name, String copy, Instant made, Optional<String> backup, boolean isBack) {
    /** Returns it with its backup here. */
    public Part here(String id) {
      return new Part(name, copy, made, Optional.of(id), false);
    }

    /** Returns it as it runs here with its data. */
    public Part back() {
      return new Part(name, copy, made, backup, true);
    }
  }

  /** Copies the list. */
  public RestorePlan {
    stacks = List.copyOf(stacks);
  }

  /** Returns one that knows only what was asked for. */
  public static RestorePlan begin(String key, String asOf) {
    return new RestorePlan(hash(key), "", "", Instant.EPOCH, asOf, false, List.of());
  }

  /** Tells whether it is of the node with that key. */
  public boolean isOf(String key) {
    return owner.equals(hash(key));
  }

  private static String hash(String key) {
    return Sha256.of(key.getBytes(StandardCharsets.UTF_8));
  }

  /** Tells whether the neighbour is needed no more. */
  public boolean isHere() {
    return placed && stacks.stream().allMatch(part -> part.backup().isPresent());
  }

  /** Returns it as it is once this box is the node. */
  public RestorePlan asPlaced() {
    return new RestorePlan(owner, node, copy, made, asOf, true, stacks);
  }

  /** Returns it with that stack changed. */
  public RestorePlan with(Part changed) {
    List<Part> parts =
        stacks.stream().map(old -> old.name().equals(changed.name()) ? changed : old).toList();
    return new RestorePlan(owner, node, copy, made, asOf, placed, parts);
  }

  /** Reads the one that was not finished, if there is one; a damaged one is none. */
  public static Optional<RestorePlan> read(Path folder) throws IOException {
    Path file = folder.resolve(Fetched.UNFINISHED);
    try {
      return Files.exists(file)
          ? Optional.of(of(StateFile.object(file, MOST).read()))
          : Optional.empty();
    } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  private static RestorePlan of(JsonNode json) {
    List<Part> stacks = new ArrayList<>();
    for (JsonNode one : json.path("stacks")) {
      stacks.add(
          new Part(
              one.path("name").asText(),
              one.path("copy").asText(),
              Instant.parse(one.path("made").asText()),
              Optional.of(one.path("backup").asText()).filter(id -> !id.isEmpty()),
              one.path("back").asBoolean()));
    }
    return new RestorePlan(
        json.path("owner").asText(),
        json.path("node").asText(),
        json.path("copy").asText(),
        Instant.parse(json.path("made").asText()),
        json.path("as_of").asText(),
        json.path("placed").asBoolean(),
        stacks);
  }

  /** Writes it; it is on the disk when this returns. */
  public RestorePlan write(Path folder) throws IOException {
    ObjectNode json =
        Json.object()
            .put("owner", owner)
            .put("node", node)
            .put("copy", copy)
            .put("made", made.toString())
            .put("as_of", asOf)
            .put("placed", placed);
    for (Part part : stacks) {
      json.withArray("stacks")
          .addObject()
          .put("name", part.name())
          .put("copy", part.copy())
          .put("made", part.made().toString())
          .put("backup", part.backup().orElse(""))
          .put("back", part.isBack());
    }
    StateFile.object(folder.resolve(Fetched.UNFINISHED), MOST).write(json);
    return this;
  }
}
