package community.cloudy.services.graphs.incident;

import community.cloudy.base.Mappers;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import java.nio.file.Path;
import java.util.List;

/** A list of records in a file. Nothing in it is worth ending the measurements for. */
final class Journal<T extends Record> {

  private static final int MAX_FILE = 16 << 20;

  private final StateFile<List<T>> file;

  Journal(Path file, Class<T> type) {
    StateFormat<List<T>> format =
        new StateFormat<>(
            Mappers.NON_NULL.readerForListOf(type)::readValue, Mappers.NON_NULL::writeValueAsBytes);
    this.file = new StateFile<>(file, format, List.of(), MAX_FILE);
  }

  List<T> read() {
    return List.copyOf(file.get());
  }

  void write(List<T> all) {
    file.tryWrite(all);
  }
}
