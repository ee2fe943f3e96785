package community.cloudy.services.copies.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.spi.web.Exchange;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * This node's copies at an address that rclone knows: a NAS by SFTP, S3, WebDAV and many others.
 * Rclone speaks restic's protocol for all of them, on loopback and to this alone. What logs in
 * there is in its own configuration, of the user that runs the agent.
 */
final class RcloneStore implements OwnStore.Place {
  private static final Pattern REMOTE =
      Pattern.compile(":?[A-Za-z0-9_][^\\p{Cntrl}]*:[^\\p{Cntrl}]*");
  private static final Pattern ANSWERS = Pattern.compile("http://(127\\.0\\.0\\.1:[0-9]{1,5})/");
  private static final Path PROGRAM = Path.of("/usr/bin/rclone");
  private static final List<String> IMPATIENT =
      List.of("--contimeout=15s", "--low-level-retries=3", "--retries=1");
  private static final int BEGIN_SECONDS = 90;
  private static final int CONNECT_MILLIS = 15_000;
  private static final int ANSWER_MILLIS = (int) Duration.ofMinutes(10).toMillis();
  private static final int MOST_LIST = 64 << 20;

  private static final ObjectMapper MAPPER = Mappers.STRICT;

  private final Process process;
  private final String authorization;
  private final String address;
  private final long free;
  private final AtomicLong used = new AtomicLong();

  /**
   * Opens it.
   *
   * @param at {@code rclone:NAME:FOLDER}
   * @throws IOException if it cannot be reached
   */
  RcloneStore(String at, String access, RandomGenerator random) throws IOException {
    String remote = at.substring(Sheet.Place.RCLONE.length());
    if (!REMOTE.matcher(remote).matches()) {
      throw new IOException("an address is written like rclone:nas:backups");
    } else if (!Files.isExecutable(PROGRAM)) {
      throw new IOException("there is no rclone. Install it: apt-get install rclone");
    }
    byte[] word = new byte[32];
    random.nextBytes(word);
    String password = HexFormat.of().formatHex(word);
    byte[] both = ("cloudy:" + password).getBytes(StandardCharsets.US_ASCII);
    authorization = "Basic " + Base64.getEncoder().encodeToString(both);
    String slash = remote.endsWith(":") || remote.endsWith("/") ? "" : "/";
    String folder = remote + slash + DiskStore.FOLDER + "/" + DiskStore.owned(access);
    process = start(password, "serve", "restic", "--addr=127.0.0.1:0", "--", folder);
    boolean begun = false;
    try {
      address = "http://" + begun(process);
      free = free(remote);
      used.set(sizes());
      begun = true;
    } finally {
      if (!begun) {
        process.destroyForcibly();
      }
    }
  }

  /** Tells whether that is such an address. */
  static boolean isAddress(String at) {
    return at.startsWith(Sheet.Place.RCLONE);
  }

  /** Others can see a program's arguments, but not its variables. */
  private static Process start(String password, String... arguments) throws IOException {
    List<String> argv = new ArrayList<>(Command.GENTLY);
    argv.add(PROGRAM.toString());
    argv.addAll(IMPATIENT);
    argv.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(argv);
    builder.environment().put("RCLONE_USER", "cloudy");
    builder.environment().put("RCLONE_PASS", password);
    Process process = builder.start();
    process.getOutputStream().close();
    return process;
  }

  /** Waits until it says where it answers. */
  private static String begun(Process process) throws IOException {
    CompletableFuture<String> where = new CompletableFuture<>();
    DaemonThreads.start("copies-rclone", () -> listen(process, where));
    try {
      return where.get(BEGIN_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      String reason =
          Optional.ofNullable(e.getCause()).map(Throwable::getMessage).orElse("rclone ended");
      throw new IOException(reason, e);
    } catch (TimeoutException e) {
      throw new IOException("it does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("it was interrupted", e);
    }
  }

  private static void listen(Process process, CompletableFuture<String> where) {
    String last = "rclone ended";
    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher answers = ANSWERS.matcher(line);
        if (answers.find()) {
          boolean unused = where.complete(answers.group(1));
        }
        last = line.isBlank() ? last : line.replaceFirst("^[0-9/]+ [0-9:]+ [A-Z]+ *: *", "");
      }
    } catch (IOException e) {
      last = String.valueOf(e.getMessage());
    }
    boolean unused = where.completeExceptionally(new IOException(last));
  }

  /** Not every address tells how much room there is. */
  private static long free(String remote) throws IOException {
    Process about = start("", "about", "--json", "--", remote);
    about.getErrorStream().close();
    try (InputStream said = about.getInputStream()) {
      JsonNode json = MAPPER.readTree(said.readNBytes(MOST_LIST));
      return json.path("free").asLong(Store.State.ENDLESS);
    } catch (IOException e) {
      return Store.State.ENDLESS;
    } finally {
      about.destroyForcibly();
    }
  }

  private long sizes() throws IOException {
    long sum = 0;
    for (String kind : List.of("data", "index", "snapshots")) {
      HttpURLConnection call = call("GET", "/" + kind + "/");
      if (call.getResponseCode() != 200) {
        throw new IOException("it answers " + call.getResponseCode());
      }
      try (InputStream list = call.getInputStream()) {
        for (JsonNode file : MAPPER.readTree(list.readNBytes(MOST_LIST))) {
          sum += file.path("size").asLong();
        }
      }
    }
    return sum;
  }

  private HttpURLConnection call(String method, String path) throws IOException {
    HttpURLConnection call =
        (HttpURLConnection) URI.create(address + path).toURL().openConnection(Proxy.NO_PROXY);
    call.setRequestMethod(method);
    call.setRequestProperty("Authorization", authorization);
    call.setRequestProperty("Accept", Wire.LIST);
    call.setConnectTimeout(CONNECT_MILLIS);
    call.setReadTimeout(ANSWER_MILLIS);
    return call;
  }

  @Override
  public long room() {
    return free + used.get();
  }

  @Override
  public long used() {
    return used.get();
  }

  @Override
  public long removed() {
    return 0;
  }

  @Override
  public void answer(Exchange exchange, String path) throws IOException {
    HttpURLConnection call = call(exchange.method(), path);
    exchange.field("range").ifPresent(range -> call.setRequestProperty("Range", range));
    if (exchange.method().equals("POST")) {
      call.setReadTimeout((int) OwnStore.REMOTE_UPLOAD.toMillis());
      call.setDoOutput(true);
      call.setFixedLengthStreamingMode(exchange.length());
      try (OutputStream out = call.getOutputStream()) {
        exchange.content().transferTo(out);
      }
      used.addAndGet(exchange.length());
    }
    int status = call.getResponseCode();
    Map<String, String> fields = new TreeMap<>();
    for (String name : List.of("Content-Type", "Content-Range")) {
      Optional.ofNullable(call.getHeaderField(name)).ifPresent(value -> fields.put(name, value));
    }
    InputStream content = status < 400 ? call.getInputStream() : call.getErrorStream();
    try (InputStream in = content == null ? InputStream.nullInputStream() : content) {
      long length = call.getContentLengthLong();
      if (length >= 0) {
        in.transferTo(exchange.answer(status, fields, length));
      } else {
        byte[] all = in.readNBytes(MOST_LIST);
        exchange.answer(status, fields, all.length).write(all);
      }
    }
  }

  @Override
  public void close() {
    process.destroy();
  }
}
