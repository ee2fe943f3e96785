package community.cloudy.agent.alerts;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.AlertsConfig;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.apps.Language;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/** Where alerts go now, and whether a person has seen a test message arrive there. Thread-safe. */
public final class AlertSettings {
  private static final int MAX_CODES = 64;

  private final DropIns dropIns;
  private final Path proof;
  private final Deque<String> codes = new ArrayDeque<>();
  private volatile AlertsConfig config;

  /** Begins with what the node was started with. */
  public AlertSettings(AgentConfig started, DropIns dropIns) {
    this.dropIns = dropIns;
    config = started.alerts();
    proof = started.node().data().resolve("alerts-confirmed");
  }

  /** Returns the settings in force. */
  public AlertsConfig config() {
    return config;
  }

  /** Saves and applies new settings. A saved password is never sent to another server. */
  public synchronized void change(
      List<String> to,
      Optional<String> server,
      Optional<String> password,
      Optional<Language> language) {
    NodeDropIn file = dropIns.node();
    Map<String, Object> keys = new TreeMap<>(Map.of("alerts.to", to));
    server
        .filter(it -> !it.equals(config.mailServer().toString()))
        .ifPresent(
            it -> keys.putAll(Map.of("alerts.mail_server", it, "alerts.mail_password_file", "")));
    password.ifPresent(
        it -> keys.put("alerts.mail_password_file", file.keepPassword(it).toString()));
    language
        .filter(it -> it != config.language())
        .ifPresent(it -> keys.put("alerts.language", it.code()));
    file.set(keys);
    apply(dropIns.read().alerts());
  }

  /** Applies settings that were read from the files. */
  public synchronized void apply(AlertsConfig read) {
    if (!digest(read).equals(digest(config))) {
      codes.clear();
    }
    config = read;
  }

  /** Returns the code for a test message. Earlier ones stay valid, because mail can be slow. */
  public synchronized String newCode() {
    if (codes.size() == MAX_CODES) {
      codes.removeFirst();
    }
    codes.add(Integer.toString(ThreadLocalRandom.current().nextInt(1000, 10_000)));
    return codes.getLast();
  }

  /** Notes that a test message arrived; false if none has this code. */
  public synchronized boolean confirm(String code) {
    boolean known = codes.contains(code.replaceAll("[\\s.]", ""));
    if (known) {
      try {
        SafeFile.write(proof, digest(config).getBytes(StandardCharsets.US_ASCII), "rw-------");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return known;
  }

  /** Tells whether a test message was seen to arrive with today's settings. */
  public boolean isConfirmed() {
    try {
      return Files.readString(proof).equals(digest(config));
    } catch (IOException e) {
      return false;
    }
  }

  private static String digest(AlertsConfig of) {
    List<Object> parts = List.of(of.to(), of.mailServer(), of.mailPasswordFile(), of.mailFrom());
    return Sha256.of(parts.toString().getBytes(StandardCharsets.UTF_8));
  }
}
