package community.cloudy.containers.stacks;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.StackRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads into a stack's record what earlier releases kept in other fields and files. The files are
 * deleted when the record is next written.
 */
record LegacyMarkers(StackStore store, String name) {
  private static final int MAX_BYTES = 64 * 1024;

  private Path file(String marker) {
    return store.state(name).resolve(marker);
  }

  private Path exchange() {
    return Exchanges.noteFile(store.state(StackStore.WORK), name);
  }

  /** Returns {@code journal}, which was read from {@code json}, with what the markers say. */
  Journal read(Journal journal, JsonNode json) throws IOException {
    StackRecord record = journal.state();
    if (Files.exists(file("asks"))) {
      // It may have been paused for a replica, which was not recorded.
      record = record.withHold(Hold.Kind.AWAITS_PEER, Optional.of("")).owing(Action.UNPAUSE, true);
    }
    if (Files.exists(file("awaits-data"))) {
      record = record.withHold(Hold.Kind.AWAITS_DATA, Optional.of(""));
    }
    if (json.path("halted").asBoolean()) {
      record = record.owing(Action.RESUME, true);
    }
    return journal.with(
        record.unfinished()
            ? record
            : withOperation(record, json.path("intended").asInt(), journal.adopted().isEmpty()));
  }

  private StackRecord withOperation(StackRecord record, int intended, boolean isOurs)
      throws IOException {
    if (Files.exists(file("moving"))) {
      return record.with(move()).owing(Action.DOWN, true);
    }
    Operation update = intended == 0 ? Operation.NONE : update(intended);
    if (!Files.exists(exchange())) {
      return record.with(update);
    }
    Exchanges.Note note = Exchanges.read(exchange());
    StackRecord exchanging = record.withExchange(Optional.of(note));
    if (intended != 0 && (note.confirmed() || !update.backup().isEmpty())) {
      // A failed update was getting its old data back.
      return exchanging.with(
          update
              .with(Flag.STARTED, !note.confirmed())
              .failed(Message.of("operation-interrupted").toString()));
    }
    return note.confirmed()
        ? exchanging
        : exchanging.with(
            Operation.of(Operation.Kind.RESTORE, intended)
                .with(Flag.APPLYING, intended != 0)
                .with(Flag.CREATES, isOurs && record.applied() == 0));
  }

  /** Neither the start of the new version nor its backup was recorded, so times must tell. */
  private Operation update(int version) {
    boolean started =
        store.run(name).toFile().lastModified() >= file(StackStore.RECORD).toFile().lastModified();
    List<Version> all = store.versions(name).list();
    // The backup before a rollback to an older version cannot be told from earlier ones.
    Optional<String> backup =
        all.stream()
            .reduce((older, newer) -> newer)
            .filter(newest -> newest.number() == version)
            .flatMap(newest -> store.backups().flatMap(it -> it.find(name, newest.at())));
    return Operation.of(Operation.Kind.UPDATE, version)
        .at(Operation.Step.APPLY)
        .with(Flag.APPLYING, true)
        .with(Flag.STARTED, started)
        .withBackup(backup.orElse(""));
  }

  /** Each line has a volume's key, its name and its new folder. */
  private Operation move() throws IOException {
    List<String[]> lines =
        new String(SafeFile.read(file("moving"), MAX_BYTES), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.split("\t", 3))
            .toList();
    return Operation.of(Operation.Kind.MOVE, 0)
        .at(Operation.Step.SWITCH)
        .withPlaces(
            lines.stream().map(words -> Place.volume(words[0], words[1])).toList(),
            String.valueOf(Path.of(lines.get(0)[2]).getParent()));
  }

  void delete() throws IOException {
    for (Path marker : List.of(file("asks"), file("awaits-data"), file("moving"), exchange())) {
      if (Files.exists(marker)) {
        Files.delete(marker);
        SafeFile.sync(marker.resolveSibling(""));
      }
    }
  }
}
