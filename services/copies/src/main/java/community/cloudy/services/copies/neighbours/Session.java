package community.cloudy.services.copies.neighbours;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.ResticBackups;
import community.cloudy.containers.backup.ResticBackups.Lent;
import community.cloudy.containers.backup.ResticKey;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.copies.http.Caller.Answer;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.RecoveryKey;
import community.cloudy.services.copies.keys.Sheet.Place;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.copies.store.OwnStore;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.restore.Copies;
import community.cloudy.services.spi.restore.Copy;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's copies at one neighbour, opened with the recovery key. Needs neither an agent nor a
 * community. To be used by one thread, but for {@link #stop}.
 */
public final class Session implements Copies {
  private static final Pattern SIZE = Pattern.compile("\"total_size\":([0-9]{1,18})");

  private final Remote remote;
  private final Gate gate;
  private final Restic restic;
  private final Stock stock;
  private final Keys keys;
  private final Optional<OwnStore> own;
  private final String password;
  private final SessionCache cache;
  private boolean cut;
  private boolean unlocked;
  private volatile Optional<NoMoreException> refusal = Optional.empty();

  /**
   * Opens it.
   *
   * @param neighbour the name of the neighbour's node
   * @param at where its store answers, asked at each new connection
   * @param folder for what spares the network; made if it is not there
   */
  public Session(
      RecoveryKey key,
      String neighbour,
      Supplier<InetSocketAddress> at,
      OwnSettings settings,
      Path folder,
      RandomGenerator random)
      throws IOException {
    this(key, neighbour, at, settings, folder, random, Peers.NONE);
  }

  /** Opens it at the neighbour's peer port, if it has one. */
  public Session(
      RecoveryKey key,
      String neighbour,
      Supplier<InetSocketAddress> at,
      OwnSettings settings,
      Path folder,
      RandomGenerator random,
      Peers peers)
      throws IOException {
    this(key, neighbour, at, settings, folder, random, peers, Optional.empty());
  }

  private Session(
      RecoveryKey key,
      String neighbour,
      Supplier<InetSocketAddress> at,
      OwnSettings settings,
      Path folder,
      RandomGenerator random,
      Peers peers,
      Optional<OwnStore> own)
      throws IOException {
    this.own = own;
    SafeFile.createFolder(folder);
    remote = new Remote(neighbour, key.access(), at, peers);
    gate = new Gate(remote, random, this::refused);
    password = key.password();
    restic = new Restic(settings, folder, gate::repository, password);
    stock = new Stock(remote);
    cache =
        new SessionCache(
            folder.resolve("said").resolve(Sha256.of(neighbour.getBytes(StandardCharsets.UTF_8))));
    keys = new Keys(stock, folder.resolve("keys"));
  }

  /**
   * Opens the copies at a place of this node's own, in the same way.
   *
   * @throws IOException if it is not there
   */
  public static Session own(
      RecoveryKey key, Place place, OwnSettings settings, Path folder, RandomGenerator random)
      throws IOException {
    OwnStore store = new OwnStore(place.host(), place.node(), key.access().id(), random);
    Session session =
        new Session(
            key, place.node(), store::at, settings, folder, random, Peers.NONE, Optional.of(store));
    if (!place.host().startsWith("/")) {
      session.remote.awaitUploads(OwnStore.REMOTE_UPLOAD);
    }
    return session;
  }

  private void refused(NoMoreException reason) {
    refusal = Optional.of(reason);
    // It would try again for a quarter of an hour.
    restic.end();
  }

  Remote remote() {
    return remote;
  }

  /** Returns the files there, one by one. */
  Stock stock() {
    return stock;
  }

  SessionCache cache() {
    return cache;
  }

  /** Returns what opens the copies there. */
  Keys keys() {
    return keys;
  }

  /** Lets no more than so many bytes of content cross from now on, as if the room ended there. */
  void allow(long bytes) {
    gate.allow(bytes);
  }

  /** Ends what is done from now on once the neighbour has not answered for so long. */
  void giveUpAfter(Duration silence) {
    gate.giveUpAfter(silence);
  }

  /** Removes what work that was cut has left: nobody else uses that store, or this folder. */
  void sweep() throws IOException {
    restic.sweep();
    for (String lock : stock.names("locks")) {
      stock.remove("locks", lock);
    }
  }

  @Override
  public void onMoved(LongConsumer listener) {
    gate.onMoved(listener);
  }

  /** Sends one file at a time at first, over a link that has broken before. */
  void startNarrow() {
    gate.window().narrow();
  }

  /** Returns how many bytes went to the neighbour. */
  long sent() {
    return gate.sent();
  }

  /** Something done with restic. */
  interface Deed<T> {
    /** Does it. */
    T with(Restic restic) throws IOException;
  }

  /** Does something with restic; throws the neighbour's own reason if it refused. */
  <T> T call(Deed<T> deed) throws IOException {
    refusal = Optional.empty();
    if (cut) {
      sweep();
      cut = false;
    }
    try {
      return deed.with(restic);
    } catch (IOException e) {
      cut = true;
      throw refusal.<IOException>map(reason -> reason).orElseGet(() -> gate.cause(e));
    }
  }

  /**
   * Opens the copies once by the key that lies there, as a new box would. Later runs of restic are
   * shown one that takes no time, until the files of the keys there change.
   */
  private void unlock() throws IOException {
    if (!unlocked) {
      gate.show(
          new ResticKey(cache.get("key", this::keyState, (state, key) -> true, this::quickKey)));
      unlocked = true;
    }
  }

  private String keyState() throws IOException {
    StringBuilder state = new StringBuilder(password).append(Sha256.of(stock.config()));
    for (String name : stock.names("keys")) {
      state.append(Sha256.of(stock.read("keys", name)));
    }
    return state.toString();
  }

  private String quickKey() throws IOException {
    return ResticKey.of(call(restic -> restic.run("cat", "masterkey", "--no-lock")), password)
        .json();
  }

  /** Tells whether there are copies at all. */
  public boolean exists() throws IOException {
    String config = Wire.COPIES + "/config";
    try (Answer answer = remote.call("HEAD", config, Map.of(), Optional.empty())) {
      if (answer.status() != 200 && answer.status() != 404) {
        throw new IOException("the neighbour does not know this key");
      }
      return answer.status() == 200;
    }
  }

  @Override
  public List<Snapshot> snapshots() throws IOException {
    // All work of several steps begins with this list.
    unlock();
    String list =
        cache.get(
            "snapshots",
            () -> String.join("\n", stock.names("snapshots")),
            // Restic passes over a snapshot that did not come whole.
            (names, kept) -> names.lines().allMatch(kept::contains),
            () -> call(restic -> restic.run("snapshots", "--json", "--no-lock")));
    return Snapshot.read(list, Instant.now());
  }

  /** Returns the newest copy of each thing. */
  public Collection<Snapshot> newest() throws IOException {
    return Snapshot.newest(snapshots());
  }

  /** Returns the newest copy of a stack. */
  Optional<Snapshot> newest(String stack) throws IOException {
    return newest().stream().filter(it -> it.what().equals(Snapshot.ofStack(stack))).findFirst();
  }

  @Override
  public <T> T read(Copy copy, Reader<T> reader) throws IOException {
    List<String> dump = List.of("dump", "--no-lock", copy.id(), copy.file());
    return call(restic -> restic.fetch(dump, in -> reader.read(new Seams.Reader(in))));
  }

  /**
   * Brings a backup there as it lies in a repository here: only pieces that are not there yet are
   * read and sent.
   *
   * @param isThere whether there is a copy of it, which may lack pieces
   */
  void bring(Lent backup, String id, long arrival, boolean isThere) throws IOException {
    String host = "--host=" + backup.stack();
    String tag = "--tag=" + id;
    if (isThere) {
      // Else restic might say that it was copied, and look no further.
      run(restic -> restic.run("tag", "--add=again", host, tag));
    }
    run(restic -> restic.send(backup.place(), "copy", "--no-lock", backup.snapshot()));
    String marks = "--set=" + id + "," + Snapshot.mark(arrival);
    run(restic -> restic.run("tag", "--no-lock", marks, host, tag));
    if (isThere) {
      // By now they have the same content and marks.
      for (String twin : idsOf(id).stream().skip(1).toList()) {
        stock().remove("snapshots", twin);
      }
    }
  }

  private List<String> idsOf(String backup) throws IOException {
    return snapshots().stream()
        .filter(it -> it.backup().equals(Optional.of(backup)))
        .map(Snapshot::id)
        .toList();
  }

  private void run(Deed<String> deed) throws IOException {
    String unused = call(deed);
  }

  /** Returns how many bytes a backup takes in a repository here, and would there. */
  long size(Lent backup) throws IOException {
    String[] stats = {"stats", "--mode=raw-data", "--no-lock", "--json", backup.snapshot()};
    return total(call(restic -> restic.here(backup.place(), stats)));
  }

  /** Returns how many bytes copies take there. */
  long size(Collection<Snapshot> copies) throws IOException {
    return copies.isEmpty() ? 0 : size(copies, "raw-data");
  }

  @Override
  public long unpacked(Copy copy) throws IOException {
    return size(List.of(copy), "restore-size");
  }

  private long size(Collection<? extends Copy> copies, String mode) throws IOException {
    List<String> stats = new ArrayList<>(List.of("stats", "--mode=" + mode, "--no-lock", "--json"));
    copies.forEach(copy -> stats.add(copy.id()));
    return total(call(restic -> restic.run(stats.toArray(String[]::new))));
  }

  private static long total(String said) throws IOException {
    Matcher size = SIZE.matcher(said);
    if (!size.find()) {
      throw new IOException("restic does not say how large the copies are");
    }
    return Long.parseLong(size.group(1));
  }

  @Override
  public ResticBackups.Coming coming(Copy copy) {
    return (to, watch) -> run(restic -> restic.take(to, watch, "copy", "--no-lock", copy.id()));
  }

  /** Reads all files of a copy, and keeps none. */
  void readAll(Snapshot copy) throws IOException {
    // Counting also fails at a folder that cannot be listed, which a dump passes over.
    long size = size(List.of(copy));
    if (3 * size >= 2 * remote.terms().used() && isAllSound()) {
      return;
    }
    List<String> dump = List.of("dump", "--no-lock", copy.id(), "/");
    call(restic -> restic.fetch(dump, in -> in.transferTo(OutputStream.nullOutputStream())));
  }

  /**
   * Reads the whole repository, several packs at once. A dump asks for each piece of each file in
   * turn, which is far slower, but tells whether damage concerns one copy.
   */
  private boolean isAllSound() throws IOException {
    try {
      run(restic -> restic.run("check", "--no-lock", "--read-data"));
      return true;
    } catch (ResticException e) {
      return false;
    }
  }

  /** Has all be read from the store itself until the result is closed. */
  Closeable withEmptyCache() throws IOException {
    return restic.withEmptyCache();
  }

  /** Tells whether somebody has ended it. */
  boolean isStopped() {
    return restic.isStopped();
  }

  /** Ends what is being done. */
  void stop() {
    restic.stop();
  }

  @Override
  public void close() throws IOException {
    restic.stop();
    // The gate waits for its requests, which may be blocked on the remote's sockets.
    try {
      remote.close();
    } finally {
      gate.close();
    }
    if (own.isPresent()) {
      own.get().close();
    }
  }
}
