package community.cloudy.agent.released;

import com.fasterxml.jackson.databind.JavaType;
import community.cloudy.auth.Devices;
import community.cloudy.auth.Factors;
import community.cloudy.auth.Invites;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.PasswordHash;
import community.cloudy.auth.Sessions;
import community.cloudy.auth.Tokens;
import community.cloudy.base.Mappers;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.containers.backup.schedule.Choices;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.gossip.discovery.store.AnnouncementFile;
import community.cloudy.gossip.discovery.store.PinFile;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.StateFile;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a file of the state folder and writes it again, with the code that a node uses. */
final class StoredFiles {
  /** Replaces the file by what the node would write of its content. */
  interface Rewrite {
    void apply(Path file) throws Exception;
  }

  /** Files in which a renamed field can lose nothing. */
  private static final List<String> WITHOUT_FIELDS =
      List.of(
          // Keys, certificates and single values.
          "**.{key,pem,pub,p12}",
          "{clock,identity/node.name,auth/first-admin-password,backups/parcels/*/key}",
          "services/web/own/shown",
          // Users' own files, and lists of names and paths.
          "stacks/[!.]*/**",
          "stacks/.state/{no.env,backups.shared}",
          "stacks/.state/*/{*.yaml,made,asks,disks,volumes,versions/*/run.yaml,versions/*/files/**}",
          // Only ever appended to.
          "**/audit.jsonl",
          // In the formats of restic, BIND, RRDtool, Syncthing and Caddy.
          "{**/restic/**,**.repository/**,services/copies/store/**}",
          "services/{bind/state,graphs/rrdb,syncthing/home,*/run,*/config}/**",
          // Copies of other files, and caches that are made again.
          "last-good/**",
          "backups/repository/notes/" + "[0-9a-f]".repeat(64),
          "{serf.snapshot,identity/known-to,services/announced,services/tally/statements/**}",
          "discovery/{catalogue.bin,seen.txt,listed.txt}",
          "services/{bind/settings.json,syncthing/rate-limits.json,graphs/addresses}");

  /** When nothing that was recorded had expired. */
  private static final InstantSource THEN = () -> Instant.parse("2026-01-01T00:00:00Z");

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String AUTH = "{auth,services/web/own/standby/*}/";

  /** By glob; the first that matches counts. */
  private static final Map<String, Rewrite> REWRITES = new LinkedHashMap<>();

  static {
    REWRITES.put(AUTH + "users", it -> Internal.of(users(it)).call("save"));
    REWRITES.put(AUTH + "accounts", StoredFiles::accounts);
    REWRITES.put(AUTH + "tokens", it -> entries(Tokens.open(it, THEN, RANDOM)));
    REWRITES.put(AUTH + "devices", it -> entries(Devices.open(it, THEN, RANDOM)));
    REWRITES.put(AUTH + "invites", it -> entries(Invites.open(it, users(it), THEN, RANDOM)));
    REWRITES.put(AUTH + "factors", it -> entries(new Factors(it, THEN, THEN, RANDOM)));
    REWRITES.put(AUTH + "backup-codes", StoredFiles::backupCodes);
    REWRITES.put(AUTH + "profiles", StoredFiles::profiles);
    REWRITES.put(AUTH + "sessions", StoredFiles::sessions);
    REWRITES.put("identity/revocations.json", StoredFiles::revocations);
    REWRITES.put("discovery/pins.txt", it -> new PinFile(it).write(new PinFile(it).read()));
    REWRITES.put("discovery/announcements.json", StoredFiles::announcements);
    REWRITES.put("backup-schedules.json", StoredFiles::schedules);
    REWRITES.put(
        "backup-choices.json", it -> Internal.of(Choices.read(it, Set.of())).call("write"));
    REWRITES.put("backups/**/notes/*.json", StoredFiles::snapshot);
    REWRITES.put(Manifest.NAME, it -> Files.write(it, Manifest.read(bytes(it)).write()));
    REWRITES.put("cloudy-node.json", StoredFiles::nodeBackup);
    REWRITES.put("stacks/.state/*/stack.json", StoredFiles::stack);
    REWRITES.put("stacks/.state/*/exceptions", StoredFiles::grants);
    REWRITES.put("services/standin/pacts/*.json", StoredFiles::failover);
    REWRITES.put("services/peerstreamer/channels.json", StoredFiles::channels);
    REWRITES.put("services/web/own/clients", StoredFiles::openIdClients);
    StoredRecords.TYPES.forEach(
        (glob, type) -> REWRITES.putIfAbsent(glob, it -> record(it, glob, type)));
  }

  private StoredFiles() {}

  private static boolean matches(String glob, Path name) {
    return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(name);
  }

  /** Finds the rewrite of a file, by its path in the state folder or in a backup. */
  static Optional<Rewrite> rewriteOf(Path name) {
    return REWRITES.entrySet().stream()
        .filter(it -> matches(it.getKey(), name))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  static boolean hasNoFields(Path name) {
    return WITHOUT_FIELDS.stream().anyMatch(it -> matches(it, name));
  }

  private static byte[] bytes(Path file) throws Exception {
    return Files.readAllBytes(file);
  }

  /** The modules' reader fills in what a file lacks, which their records rely on. */
  private static void record(Path file, String glob, JavaType type) throws Exception {
    Object value =
        glob.startsWith("services/") && type.isRecordType()
            ? new StateFile<>(file, type.getRawClass().asSubclass(Record.class), null).get()
            : Mappers.LENIENT.readValue(bytes(file), type);
    Files.write(file, Mappers.LENIENT.writeValueAsBytes(value));
  }

  private static LocalUsers users(Path beside) {
    PasswordHash hash = new PasswordHash(RANDOM, Duration.ofMinutes(1));
    return LocalUsers.open(beside.resolveSibling("users"), hash, THEN, RANDOM);
  }

  private static void accounts(Path file) throws Exception {
    Internal accounts = Internal.named("auth.AccountRegistry").create(file, users(file));
    accounts.set("unsaved", true);
    accounts.call("save");
  }

  private static void entries(Object store) throws Exception {
    Internal.of(store).call("replace", Internal.of(store).get("entries"));
  }

  private static void backupCodes(Path file) throws Exception {
    Internal codes = Internal.named("auth.BackupCodes").create(file, RANDOM);
    Object lines = codes.get("lines");
    codes.set("lines", List.of()); // Only a change is written.
    codes.call("replace", lines);
  }

  /** Only a change is written. */
  private static void profiles(Path file) throws Exception {
    Internal profiles = Internal.named("auth.Profiles").create(file);
    profiles.call(
        "put", "new", Internal.named("auth.Profiles$Profile").create("N", "", "").object());
  }

  /** Times in the future are set to the present, so the clock is after every recording. */
  private static void sessions(Path file) throws Exception {
    Duration ever = Duration.ofDays(36_500);
    InstantSource clock = () -> Instant.parse("2100-01-01T00:00:00Z");
    Sessions.open(file, new Sessions.Limits(ever, ever, 10, 100), clock, clock, RANDOM).close();
  }

  private static void revocations(Path file) throws Exception {
    Internal.named("agent.revocation.RevocationState").create(file, Set.of()).call("save");
  }

  private static void announcements(Path file) throws Exception {
    AnnouncementFile.Content content = new AnnouncementFile(file).read();
    new AnnouncementFile(file).write(content.sequence(), content.services());
  }

  private static void schedules(Path file) throws Exception {
    Internal format = Internal.named("containers.backup.ScheduleFormat");
    Map<String, Schedules.Entry> entries = new HashMap<>();
    Map<String, Object> attempts = new HashMap<>();
    for (Object stored : (List<?>) format.call("parse", Json.read(bytes(file)))) {
      Schedules.Entry entry = (Schedules.Entry) Internal.of(stored).call("entry");
      entries.put(entry.schedule().stack(), entry);
      attempts.put(entry.schedule().stack(), Internal.of(stored).call("attempts"));
    }
    Files.writeString(file, format.call("json", entries, attempts).toString());
  }

  private static void snapshot(Path file) throws Exception {
    Object snapshot = Internal.named("containers.backup.Snapshot").call("read", file, bytes(file));
    Files.write(file, (byte[]) Internal.of(snapshot).call("write"));
  }

  private static void nodeBackup(Path file) throws Exception {
    Object saved = Internal.named("agent.backup.Saved").call("read", (Object) bytes(file));
    Files.write(file, (byte[]) Internal.of(saved).call("write"));
  }

  private static void stack(Path file) throws Exception {
    Path stacks = Stream.iterate(file, Path::getParent).skip(3).findFirst().orElseThrow();
    String name = file.getParent().getFileName().toString();
    Internal store = Internal.named("containers.stacks.StackStore").create(stacks);
    store.call("write", name, store.call("journal", name));
  }

  private static void grants(Path file) throws Exception {
    Files.writeString(file, Exceptions.parse(Files.readString(file)).format());
  }

  private static void failover(Path file) throws Exception {
    Internal format = Internal.named("services.standin.FailoverProtocol");
    Class<?> type = Internal.named("services.standin.FailoverState").type();
    Object state = format.call("read", Files.readString(file), type);
    Files.writeString(file, (String) format.call("write", state));
  }

  private static void channels(Path file) throws Exception {
    Internal channels = Internal.named("services.peerstreamer.ChannelFile").create(file);
    channels.call("write", channels.call("read"));
  }

  private static void openIdClients(Path file) throws Exception {
    Object text = Internal.named("services.web.login.KeptText").create(file).object();
    Internal clients = Internal.named("services.web.openid.Clients").create(text, RANDOM, "");
    clients.call("keep", clients.get("clients"));
  }
}
