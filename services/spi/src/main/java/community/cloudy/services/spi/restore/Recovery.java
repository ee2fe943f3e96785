package community.cloudy.services.spi.restore;

import community.cloudy.services.spi.cli.Questions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds a node's copies with what its owner has on paper. Needs neither agent nor community. */
@FunctionalInterface
public interface Recovery {
  /**
   * Asks for what was not said.
   *
   * @param from the name of who has the copies
   * @param sheet a file with the text of the recovery sheet
   * @param at where they are, as on the sheet
   * @throws CliException if something of it is wrong
   */
  Found ask(String from, Optional<Path> sheet, Optional<String> at, Questions questions);

  /**
   * Returns the neighbours that the text of a sheet names; disks and remotes are left out.
   *
   * @throws IllegalArgumentException if it is no sheet
   */
  default List<Source> neighbours(String sheet) {
    return List.of();
  }

  /**
   * Returns the copies at a neighbour, without asking anything.
   *
   * @throws IllegalArgumentException if the key or the address is malformed
   */
  default Optional<Found> at(Source source) {
    return Optional.empty();
  }

  /** A neighbour at {@code host:port}, and the secret that opens the copies there. */
  record Source(String node, String address, String key) {
    @Override
    public String toString() {
      return node + " at " + address;
    }
  }

  /** Copies that can be opened. */
  interface Found {
    /** Returns the secret that opens them: a restore that was cut goes on only with the same. */
    String key();

    /**
     * Opens them.
     *
     * @param work a folder for what spares the network
     * @throws IOException if there are none, or they cannot be reached
     */
    Copies open(Path work) throws IOException;
  }
}
