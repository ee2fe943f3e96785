package community.cloudy.services.images.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.services.images.settings.Registry;
import community.cloudy.services.images.store.BlobStore;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.images.store.Ledger;
import community.cloudy.services.spi.Tally;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A layer over a link that breaks after each third of it. */
final class FetchTest {
  private static final int SIZE = 900_000;
  private final List<Long> askedFrom = new ArrayList<>();
  @TempDir private Path folder;

  private Path fetch(boolean knowsRanges) throws IOException {
    Digest digest = Digest.of("\0".repeat(SIZE));
    BlobStore store =
        new BlobStore(folder, 2 * SIZE, InstantSource.system(), more -> Optional.empty());
    Repository repository = new Repository(new Registry("registry.test"), "app");
    Transfer transfer =
        new Transfer(new Wanted(repository, Wanted.Kind.BLOBS, digest.text()), store.part(digest));
    Fetch.Opening third =
        from -> {
          askedFrom.add(from);
          InputStream content = new ByteArrayInputStream(new byte[SIZE / 3]);
          return new Incoming(content, content, true, knowsRanges ? from : 0, SIZE);
        };
    Ledger ledger = new Ledger(folder.resolve("ledger.json"), () -> "2026-12", Tally.NONE);
    new Fetch(transfer, store, ledger, OptionalLong.of(SIZE))
        .from(
            List.of(new Fetch.Source(Optional.of("cellar"), "cellar", third)), (node, sure) -> {});
    return transfer.await();
  }

  @Test
  void resumesWhileEachAttemptGetsFurther() throws IOException {
    assertThat(fetch(true)).hasSize(SIZE);
    assertThat(askedFrom).containsExactly(0L, 300_000L, 600_000L);
  }

  @Test
  void givesUpASourceThatGetsNoFurther() {
    assertThatThrownBy(() -> fetch(false)).hasMessageContaining("cellar ended after");
    assertThat(askedFrom).hasSize(2);
  }
}
