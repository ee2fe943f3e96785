package community.cloudy.services.web.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.process.Command;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.login.Opaque;
import community.cloudy.services.web.settings.PublicCertificateSettings;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Orders a certificate with lego, which hands its challenges to a port on loopback. Blocks. */
record Lego(Path folder, PublicCertificateSettings settings, ZoneServers servers) {
  static final Path PROGRAM = Path.of("/usr/bin/lego");
  private static final Duration LONGEST = Duration.ofMinutes(15);
  private static final int MAX_TEXT = 1 << 16;
  private static final int MAX_REASON = 800;
  private static final Pattern VERSION = Pattern.compile("version v?(\\d{1,3})\\.");

  /** Returns why that program cannot order. Debian's builds may tell no version number. */
  static Optional<Message> obstacle(Path program) {
    if (!Files.isExecutable(program)) {
      return Optional.of(Message.of("lego-missing"));
    }
    try {
      List<String> command = List.of(program.toString(), "--version");
      Matcher version =
          VERSION.matcher(
              Command.run(command, Map.of(), Path.of("/"), Duration.ofMinutes(1), MAX_TEXT)
                  .output());
      // Version 5 has other options, and another layout of its accounts.
      return version.find() && Integer.parseInt(version.group(1)) > 4
          ? Optional.of(Message.of("lego-too-new", version.group(1)))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The order reports why it does not run.
    }
  }

  /** A renewal is an order like the first, by the same account. */
  Issued order() throws IOException {
    String password = Opaque.next(servers.context().random());
    SafeFile.createFolder(folder);
    try (Listener hook =
        Listener.at(
            new InetSocketAddress(Hosts.address("127.0.0.1"), 0),
            1,
            exchange -> answer(exchange, password))) {
      Command.Result result =
          Command.run(arguments(), environment(hook.port(), password), folder, LONGEST, MAX_TEXT);
      if (!result.succeeded()) {
        throw new IOException(reason(result.errors() + result.output()));
      }
    }
    List<X509Certificate> chain = Pem.certificates(read("crt"));
    if (chain.isEmpty()) {
      throw new IOException("lego wrote no certificate");
    }
    return new Issued(
        servers.name(),
        settings.ca(),
        chain.get(0).getNotBefore().toInstant(),
        chain.get(0).getNotAfter().toInstant(),
        Pem.write(chain) + read("key"));
  }

  private String read(String kind) {
    return TextFile.read(folder.resolve("certificates/" + servers.name() + "." + kind), MAX_TEXT);
  }

  private List<String> arguments() {
    return List.of(
        PROGRAM.toString(),
        "--accept-tos",
        "--path=" + folder,
        "--server=" + settings.ca(),
        "--email=" + settings.email().orElse("hostmaster@" + servers.zone()),
        "--domains=" + servers.name(),
        "--domains=*." + servers.name(),
        "--dns=httpreq",
        "--dns.resolvers=" + ZoneServers.resolver().getAddress().getHostAddress(),
        // The servers have confirmed the record, and their public addresses may not be reachable
        // from inside.
        "--dns.disable-cp",
        "run");
  }

  private Map<String, String> environment(int port, String password) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.keySet().removeIf(name -> !name.matches("PATH|(?i:(https|no)_proxy)"));
    variables.put("HTTPREQ_ENDPOINT", "http://127.0.0.1:" + port);
    variables.put("HTTPREQ_USERNAME", "lego");
    variables.put("HTTPREQ_PASSWORD", password);
    variables.put("HTTPREQ_HTTP_TIMEOUT", "240");
    variables.put("LEGO_DISABLE_CNAME_SUPPORT", "true");
    settings
        .caRoot()
        .ifPresent(file -> variables.put("LEGO_CA_CERTIFICATES", file.toAbsolutePath().toString()));
    return variables;
  }

  private void answer(Exchange exchange, String password) throws IOException {
    String expected =
        "Basic " + Base64.getEncoder().encodeToString(("lego:" + password).getBytes(UTF_8));
    if (!MessageDigest.isEqual(
        expected.getBytes(UTF_8), exchange.field("Authorization").orElse("").getBytes(UTF_8))) {
      exchange.answer(403);
    } else if (exchange.path().equals("/present")) {
      Optional<Message> problem =
          servers.publish(Mappers.STRICT.readTree(exchange.text()).path("value").asText());
      exchange.answer(problem.isEmpty() ? 200 : 502, problem.map(Message::toString).orElse(""));
    } else {
      // Nothing to clean up: challenges expire.
      exchange.answer(200);
    }
  }

  /** lego ends with one entry that says why, on several lines. */
  private static String reason(String log) {
    String last =
        log.replaceFirst("(?sm)\\A.*^[0-9/]{10} [0-9:]{8} ", "")
            .replaceAll("[\\s\\p{C}]+", " ")
            .strip();
    return last.substring(0, Math.min(last.length(), MAX_REASON));
  }
}
