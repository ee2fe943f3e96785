package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.compose.FormerFolders;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Counting;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.SharedKey;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * What a backup is to hold.
 *
 * @param stack whose it is
 * @param reason why it is made
 * @param composeFile the name of the Compose file among the files; empty if there is no stack
 * @param files the stack's own
 * @param places where its data are
 * @param swarm whether a Swarm runs it
 * @param excluded what is left out inside the places
 * @param counting is finished before the stack is stopped
 */
public record Content(
    String stack,
    String reason,
    String composeFile,
    StackFiles files,
    List<Place> places,
    boolean swarm,
    Exclusions excluded,
    Counting counting) {
  /** Names the project file where there is one, so that no release restores less than all. */
  public Content {
    composeFile = ProjectFile.main(composeFile, it -> files.read(it).isPresent());
  }

  /** Makes one whose places are whole and not counted. */
  public Content(
      String stack,
      String reason,
      String composeFile,
      StackFiles files,
      List<Place> places,
      boolean swarm) {
    this(stack, reason, composeFile, files, places, swarm, Exclusions.NONE, Counting.none());
  }

  Content with(Counting other) {
    return new Content(stack, reason, composeFile, files, places, swarm, excluded, other);
  }

  /**
   * Returns it for a stack that is here, with its links, and where its folder is if its files name
   * that.
   */
  public static Content of(
      Stacks stacks,
      String stack,
      String reason,
      StackFiles files,
      List<Place> places,
      boolean swarm) {
    StackFiles noted =
        FormerFolders.noting(stacks.queries().home(stack), files.content())
            .map(text -> files.with(FormerFolders.NAME, text))
            .orElse(files);
    DataPlan plan = Coverage.withExclusions(stacks, stack, stacks.dataPlan(stack));
    Exclusions excluded =
        BackupKind.of(reason).ignoresExclusions() ? Exclusions.NONE : plan.excludedIn(places);
    LinkedFolders links = plan.links();
    noted =
        links.targets().isEmpty()
            ? noted.without(LinkedFolders.FILE)
            : noted.with(LinkedFolders.FILE, links.text());
    return new Content(
        stack,
        reason,
        stacks.queries().composeFile(stack),
        noted,
        places,
        swarm,
        excluded,
        Counting.none());
  }

  /**
   * Writes it into an archive, and returns the manifest.
   *
   * @param savedImages those that are in it already
   * @param pipes a folder of the agent's own, on a disk that the engine sees as well
   */
  Manifest write(
      ArchiveWriter archive,
      Instant now,
      List<Manifest.LeftOut> leftOut,
      OwnImages.Written savedImages,
      Engine engine,
      Path pipes,
      Progress progress)
      throws IOException {
    List<Manifest.Part> written = writeFiles(archive);
    List<Manifest.Data> data = new ArrayList<>();
    if (!places.isEmpty()) {
      try (Carrier carrier = Carrier.at(engine, places, pipes, Tools.NONE.excluding(excluded))) {
        for (int i = 0; i < places.size(); i++) {
          data.add(add(archive, carrier, i, progress));
        }
      }
    }
    return manifest(now, written, data, leftOut, savedImages, engine);
  }

  /** Writes the stack's own files. */
  List<Manifest.Part> writeFiles(Parts parts) throws IOException {
    List<Manifest.Part> written = new ArrayList<>();
    for (Map.Entry<String, byte[]> file : files.content().entrySet()) {
      InputStream content = new ByteArrayInputStream(file.getValue());
      written.add(parts.add(Manifest.FILES + file.getKey(), content, size -> {}));
    }
    return written;
  }

  /** Returns what the repository has of each place, which takes so many bytes. */
  public List<Manifest.Data> stored(List<Long> sizes) {
    List<Manifest.Data> data = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      Manifest.Part part = new Manifest.Part(Manifest.DATA + i + ".tar", "", sizes.get(i));
      // One at a time is carried out as a tar.
      data.add(data(i, part, Carrier.root(0)));
    }
    return data;
  }

  public Manifest manifest(
      Instant now,
      List<Manifest.Part> written,
      List<Manifest.Data> data,
      List<Manifest.LeftOut> leftOut,
      OwnImages.Written savedImages,
      Engine engine) {
    List<String> images =
        engine.containers().list(Map.of(ComposeLabels.PROJECT, stack)).stream()
            .map(Container::image)
            .distinct()
            .toList();
    return new Manifest(
            stack,
            now,
            reason,
            written,
            located(data, engine),
            images,
            composeFile,
            leftOut,
            swarm,
            savedImages.saved())
        .withPins(savedImages.pins());
  }

  /** Returns what may hold data of the stack and is not saved, with its size. */
  public List<Manifest.LeftOut> leftOut(Engine engine, Stacks stacks) {
    if (composeFile.isEmpty()) {
      return List.of();
    }
    DataPlan plan = Coverage.withExclusions(stacks, stack, stacks.dataPlan(stack));
    Map<String, Long> left = new LinkedHashMap<>();
    for (Place place : places) {
      plan.entry(place)
          .ifPresent(
              entry ->
                  excluded
                      .in(place)
                      .forEach(it -> left.put(entry.label() + "/" + it, Sizes.UNKNOWN)));
    }
    Sizes.ofEntries(engine, plan.leftOutOf(places))
        .forEach((it, size) -> left.put(it.label(), size));
    return left.entrySet().stream()
        .map(it -> new Manifest.LeftOut(it.getKey(), it.getValue()))
        .toList();
  }

  private Manifest.Data add(ArchiveWriter archive, Carrier carrier, int index, Progress progress)
      throws IOException {
    Place place = carrier.places().get(index);
    LongConsumer written =
        size -> progress.report(Message.of("step-save", place.key()), size, Progress.UNKNOWN);
    try (InputStream tar = carrier.copyOut(index)) {
      Manifest.Part part = archive.add(Manifest.DATA + index + ".tar", tar, written);
      return data(index, part, Carrier.root(index));
    }
  }

  private Manifest.Data data(int index, Manifest.Part part, String root) {
    Place place = places.get(index);
    return new Manifest.Data(part, place.key(), place.chosenName(stack).orElse(""), root);
  }

  /** Adds where each place lies, if that is not in the engine's own folder. */
  private List<Manifest.Data> located(List<Manifest.Data> data, Engine engine) {
    Map<String, String> moved = new HashMap<>();
    for (Volume volume : engine.volumes().list()) {
      Moved.folder(volume).ifPresent(folder -> moved.put(volume.name(), folder.toString()));
    }
    List<Manifest.Data> located = new ArrayList<>();
    for (int i = 0; i < data.size(); i++) {
      Manifest.Data one = data.get(i);
      Place place = places.get(i);
      located.add(
          SharedKey.isOf(place)
              ? new Manifest.Data(
                  one.part(),
                  one.volume(),
                  "",
                  one.root(),
                  place.toString(),
                  "",
                  excluded.in(place))
              : new Manifest.Data(
                  one.part(),
                  one.volume(),
                  one.name(),
                  one.root(),
                  "",
                  moved.getOrDefault(place.source(), ""),
                  excluded.in(place)));
    }
    return located;
  }
}
