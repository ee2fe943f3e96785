package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.ResticKey;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.copies.http.Caller.Answer;
import community.cloudy.services.copies.http.Caller.Sent;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.RecoveryKey;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.settings.OfferSettings;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An attic that has copies in a cellar, both on loopback, by the real restic. */
abstract class AtticAndCellar {
  static final Path RESTIC = Path.of("/usr/bin/restic");
  static final Instant FIRST = Instant.parse("2025-06-01T03:00:00Z");
  static final int MIB = 1 << 20;
  static final String COPIED = "cellar: has copies of all backups";

  @TempDir Path folder;

  final TestCatalogue catalogue = new TestCatalogue();
  final KeptArchives archives = new KeptArchives();
  TestContext attic;
  TestContext cellar;
  Store store;
  OwnCopies copies;
  int port;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(Files.isExecutable(RESTIC), "needs restic");
    port = Ports.free();
    attic = context("attic");
    cellar = context("cellar");
    attic.archives(archives);
    store = new Store(offer(List.of()), cellar);
    copies = new OwnCopies(own(Optional.empty()), attic);
    catalogue.set(List.of(announced()));
    Agreements.of(attic).deliverBy(this::deliver);
  }

  /** Does what the nodes' exchange of agreements would, without bringing an answer back. */
  private boolean deliver(Agreement sent) {
    Optional<Agreement> admitted =
        store.admit(
            Agreement.incoming(sent.kind(), "attic", attic.key().fingerprint(), sent.subject())
                .withTerms(sent.terms())
                .withNote(Agreement.DETAIL, sent.note(Agreement.DETAIL)));
    admitted.ifPresent(Agreements.of(cellar)::putIfAbsent);
    return admitted.isPresent();
  }

  TestContext context(String node) throws IOException {
    Path own = Files.createDirectories(folder.resolve(node));
    return new TestContext(node, Store.MODULE, own, RunMode.PROCESS, catalogue);
  }

  OfferSettings offer(List<Times> hours) {
    return new OfferSettings(
        Optional.of(new Size("1g")), Optional.empty(), port, hours, Optional.empty());
  }

  static OwnSettings own(Optional<Size> upload) {
    return new OwnSettings(List.of(), upload, Optional.empty(), true, RESTIC);
  }

  Service announced() {
    Offer offer =
        new Offer(
            OwnCopies.TYPE,
            "Room for copies at cellar",
            "",
            List.of(new ServiceEndpoint("http", "127.0.0.1", port, "")),
            new TreeMap<>(),
            Health.unchecked());
    return new Service(
        "cellar",
        Optional.of(cellar.key()),
        "copies",
        offer,
        Duration.ZERO,
        1,
        Service.Trust.PINNED,
        false,
        false,
        List.of());
  }

  @AfterEach
  void stop() {
    if (copies != null) {
      copies.close();
      store.close();
      attic.close();
      cellar.close();
    }
  }

  static byte[] photos(int size) {
    byte[] content = new byte[size];
    new Random(24).nextBytes(content);
    return content;
  }

  static String done(Work work) throws InterruptedException {
    return ((Outcome) work.run(Progress.NONE)).said();
  }

  /** Has a place checked, and what it has of a stack brought back. */
  void isWhole(String place, String stack, byte[] content) throws InterruptedException {
    assertThat(done(copies.check(place))).contains("are intact");
    assertThat(done(copies.fetch(place, stack, ""))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(content);
  }

  /** Has a place of the attic's own take copies, and a new box read them by the sheet alone. */
  void servesAsANeighbourDoes(String name, String at) throws Exception {
    byte[] photos = photos(5 * MIB);
    archives.save("wiki", FIRST, photos(MIB));
    archives.save(new KeptRepository(folder.resolve("attic-backups")), "album", FIRST, photos);
    copies.add(name, at);

    assertThat(done(copies.now())).isEqualTo(name + ": has copies of all backups");

    assertThat(place().copies()).hasSize(3);
    assertThat(place().address()).isEqualTo(at);
    assertThat(done(copies.trial("album"))).contains("at " + name);
    isWhole(name, "album", photos);

    Sheet sheet = Sheet.read(copies.sheet().text());
    Sheet.Place place = sheet.place(name).orElseThrow();
    assertThat(place.host()).isEqualTo(at);
    RecoveryKey key = RecoveryKey.read(sheet.key());
    Path work = folder.resolve("new-box");
    try (Session session = Session.own(key, place, own(Optional.empty()), work, new Random(1))) {
      Snapshot wiki = session.newest("wiki").orElseThrow();
      assertThat(session.read(wiki, InputStream::readAllBytes)).isEqualTo(photos(MIB));
    }
  }

  View.Place place() {
    return copies.view().neighbours().get(0);
  }

  /** Has the attic ask and the cellar agree. */
  void agreeOnBareRoom(String room) {
    copies.ask("cellar", 0);
    store.allow("attic", new Size(room).bytes());
  }

  /** The same, with an empty repository in it: that spares the first visit its slowest step. */
  void agree(String room) throws IOException {
    agreeOnBareRoom(room);
    RecoveryKey key = RecoveryKey.read(copies.sheet().key());
    InetSocketAddress at = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (Remote remote = new Remote("cellar", key.access(), () -> at)) {
      layEmptyRepository(remote, key);
    }
  }

  /** Adds a place of the attic's own, with an empty repository in the same way. */
  void addPrepared(String name, String at) throws IOException {
    copies.add(name, at);
    RecoveryKey key = RecoveryKey.read(copies.sheet().key());
    try (Session session =
        Session.own(key, Sheet.Place.own(name, at), own(Optional.empty()), folder, new Random(1))) {
      layEmptyRepository(session.remote(), key);
    }
  }

  private static void layEmptyRepository(Remote remote, RecoveryKey key) throws IOException {
    ResticKey quick = EmptyRepository.AWAY.key(key.password());
    new Stock(remote).write("keys", quick.name(), quick.bytes());
    byte[] content = EmptyRepository.AWAY.config();
    Sent config = new Sent(new ByteArrayInputStream(content), content.length);
    try (Answer answer =
        remote.call("POST", Wire.COPIES + "/config", Map.of(), Optional.of(config))) {
      assertThat(answer.status()).isEqualTo(200);
    }
  }

  Session session() throws IOException {
    Sheet sheet = Sheet.read(copies.sheet().text());
    Sheet.Place at = sheet.place("cellar").orElse(new Sheet.Place("cellar", "127.0.0.1", port));
    return new Session(
        RecoveryKey.read(sheet.key()),
        at.node(),
        () -> new InetSocketAddress(at.host(), at.port()),
        own(Optional.empty()),
        folder.resolve("new-box"),
        new Random(1));
  }

  View.Held held(String name) {
    return place().copies().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  /** Returns the largest file that the cellar has. */
  Path largest() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("cellar/store"))) {
      return files
          .filter(Files::isRegularFile)
          .max(Comparator.comparingLong(it -> it.toFile().length()))
          .orElseThrow();
    }
  }

  void flip() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(largest().toFile(), "rw")) {
      file.seek(MIB);
      int before = file.read();
      file.seek(MIB);
      file.write(before ^ 1);
    }
  }

  /** The store's own count includes uploads that are under way, which a cut loses. */
  long storedBytes() throws IOException {
    String guest = "attic-" + Wire.subject(store.lodgers().get(0).key());
    Path data = folder.resolve("cellar/store").resolve(guest).resolve("data");
    if (!Files.exists(data)) {
      return 0;
    }
    try (Stream<Path> files = Files.walk(data)) {
      return files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum();
    }
  }
}
