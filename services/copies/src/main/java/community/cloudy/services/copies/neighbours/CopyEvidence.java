package community.cloudy.services.copies.neighbours;

import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.spi.Archives;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.restore.OffSite;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the ledger says of each stack, for the node's verdict on its backups. */
record CopyEvidence(Ledger ledger, Supplier<Sheet> sheet, Archives archives) implements OffSite {
  private Stream<Ledger.Neighbour> places() {
    return ledger.neighbours().stream().filter(it -> it.terms().said() == Terms.Said.YES);
  }

  @Override
  public Optional<OffSite.Held> newest(String stack) {
    return places()
        .flatMap(
            place ->
                Stream.ofNullable(place.copies().get(Snapshot.ofStack(stack)))
                    .map(copy -> new OffSite.Held(place.node(), copy.id(), copy.made())))
        .max(
            Comparator.comparing((OffSite.Held it) -> !lacksNode(it.place()))
                .thenComparing(OffSite.Held::made));
  }

  @Override
  public Optional<String> placeAt(Path folder) {
    return places()
        .filter(it -> (it.host() + "/").startsWith(folder + "/"))
        .map(Ledger.Neighbour::node)
        .findFirst();
  }

  @Override
  public boolean lacksNode(String place) {
    return ledger.find(place).filter(it -> it.copies().containsKey(Snapshot.NODE)).isEmpty();
  }

  @Override
  public Optional<OffSite.Tested> tested(String stack) {
    return Optional.ofNullable(ledger.trials().get(stack))
        .filter(Ledger.Trial::possible)
        .map(it -> new OffSite.Tested(it.at(), it.problem()));
  }

  @Override
  public Optional<String> recoveryKey() {
    try {
      return ledger.neighbours().stream()
          .filter(it -> it.terms().said().hasCopies())
          .findAny()
          .map(any -> sheet.get().key());
    } catch (ServiceException e) {
      // The key's file is damaged. Each visit says so, and the doctor must still answer.
      return Optional.empty();
    }
  }

  @Override
  public String sheetText() {
    return sheet.get().text() + "\n" + archives.sheetEnd(recoveryKey());
  }
}
