package community.cloudy.agent.alerts;

import community.cloudy.agent.config.AlertsConfig;
import community.cloudy.auth.Secret;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient.AUTH_METHOD;
import org.apache.commons.net.smtp.SMTPReply;
import org.apache.commons.net.util.TrustManagerUtils;

/**
 * Brings alerts to where the owner wants them.
 *
 * @param settings of the mail server, which may change
 * @param clock for the date of mails
 */
public record Courier(Supplier<AlertsConfig> settings, InstantSource clock) {
  private static final int MILLIS = 20_000;
  private static final int SUBMISSION = 587;
  private static final int SUBMISSION_TLS = 465;
  private static final int RELAY = 25;
  private static final Predicate<String> ADDRESS =
      Pattern.compile("[^\\s@<>,;\"\\p{Cntrl}]+@[A-Za-z0-9.-]+").asMatchPredicate();

  /** Makes one whose settings stay. */
  public Courier(AlertsConfig config, InstantSource clock) {
    this(() -> config, clock);
  }

  /** Returns the settings in force. */
  public AlertsConfig config() {
    return settings.get();
  }

  /**
   * Sends one, and waits until it is taken.
   *
   * @return the server that took it and what it answered, such as {@code mail.example: 250 queued}
   * @throws IOException with a message for people if it is not
   */
  public String send(URI to, Alert alert) throws IOException {
    return switch (to.getScheme()) {
      case "mailto" -> mail(to.getSchemeSpecificPart(), alert);
      case "ntfy" ->
          post(
              ntfy(to),
              "text/plain; charset=utf-8",
              alert.text().getBytes(StandardCharsets.UTF_8),
              ntfyHeaders(alert));
      default -> post(to, "application/json", Json.write(alert.json()), Map.of());
    };
  }

  private static Map<String, String> ntfyHeaders(Alert alert) {
    Map<String, String> headers = new TreeMap<>();
    headers.put("Title", String.join(" ", Mail.words(alert.title())));
    headers.put("Tags", alert.begun().isEmpty() ? "white_check_mark" : "warning");
    alert.link().ifPresent(url -> headers.put("Click", url));
    return headers;
  }

  /** Returns the web address behind one of ntfy's own links. */
  private static URI ntfy(URI to) {
    String scheme = "secure=false".equals(to.getRawQuery()) ? "http://" : "https://";
    return URI.create(scheme + to.getRawAuthority() + to.getRawPath());
  }

  private static String post(URI to, String type, byte[] content, Map<String, String> headers)
      throws IOException {
    HttpURLConnection connection = (HttpURLConnection) to.toURL().openConnection();
    try {
      connection.setConnectTimeout(MILLIS);
      connection.setReadTimeout(MILLIS);
      connection.setInstanceFollowRedirects(false);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", type);
      headers.forEach(connection::setRequestProperty);
      if (to.getUserInfo() != null) {
        byte[] login = to.getUserInfo().getBytes(StandardCharsets.UTF_8);
        connection.setRequestProperty(
            "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
      }
      try (OutputStream out = connection.getOutputStream()) {
        out.write(content);
      }
      int code = connection.getResponseCode();
      if (code / 100 != 2) {
        throw new IOException(to.getHost() + " answered " + code);
      }
      return to.getHost() + ": " + code;
    } finally {
      connection.disconnect();
    }
  }

  /** Returns the address that the node sends mail from, if its configuration tells one. */
  public Optional<String> sender() {
    AlertsConfig config = config();
    return config
        .mailFrom()
        .or(() -> Optional.ofNullable(config.mailServer().getUserInfo()).filter(ADDRESS));
  }

  /** Sends an app's mail as {@link #sender}. Each character of the text is one byte. */
  public void relay(List<String> to, String text) throws IOException {
    String from =
        sender().orElseThrow(() -> new IOException(Message.of("app-mail-no-sender").toString()));
    String unused = mail(from, to, text, "ISO-8859-1");
  }

  private String mail(String to, Alert alert) throws IOException {
    return mail(
        from(to), List.of(to), new Mail(from(to), to, alert, clock.instant()).text(), "UTF-8");
  }

  private String mail(String from, List<String> to, String text, String encoding)
      throws IOException {
    AlertsConfig config = config();
    URI server = config.mailServer();
    boolean tls = server.getScheme().equals("smtps");
    AuthenticatingSMTPClient client = new AuthenticatingSMTPClient("TLS", tls, encoding);
    try {
      client.setTrustManager(TrustManagerUtils.getDefaultTrustManager(null));
      client.setEndpointCheckingEnabled(true);
      client.setConnectTimeout(MILLIS);
      client.setDefaultTimeout(MILLIS);
      enter(client, config, tls);
      String answer = deliver(client, from, to, text);
      return server.getHost() + ": " + answer;
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS failed: " + e.getMessage(), e);
    } finally {
      client.disconnect();
    }
  }

  private static void enter(AuthenticatingSMTPClient client, AlertsConfig config, boolean tls)
      throws IOException, GeneralSecurityException {
    URI server = config.mailServer();
    Optional<String> user = Optional.ofNullable(server.getUserInfo());
    int usual = tls ? SUBMISSION_TLS : user.isPresent() ? SUBMISSION : RELAY;
    int port = server.getPort() < 0 ? usual : server.getPort();
    try {
      client.connect(server.getHost(), port);
    } catch (IOException e) {
      Message why =
          server.toString().equals(AlertsConfig.NO_SERVER)
              ? Message.of("mail-server-missing")
              : Message.of("mail-server-silent", server.getHost(), port, e);
      throw new IOException(why.toString(), e);
    }
    client.setSoTimeout(MILLIS);
    demand(client, SMTPReply.isPositiveCompletion(client.getReplyCode()));
    String name = literal(client.getLocalAddress());
    demand(client, client.elogin(name));
    if (user.isPresent()) {
      // A password never crosses the network readable.
      demand(client, tls || client.execTLS());
      demand(client, client.elogin(name));
      String password = config.mailPassword().map(Secret::revealText).orElse("");
      demand(client, client.auth(AUTH_METHOD.PLAIN, user.get(), password));
    }
  }

  /** Returns what a machine calls itself whose name no DNS knows (RFC 5321, 4.1.4). */
  private static String literal(InetAddress address) {
    String text = address.getHostAddress().replaceFirst("%.*", "");
    return address instanceof Inet6Address ? "[IPv6:" + text + "]" : "[" + text + "]";
  }

  /**
   * Returns the sender: who is written, or whose account it is, or else who gets it. A domain of
   * the node's own name exists nowhere.
   */
  private String from(String to) {
    return sender().orElse(to);
  }

  private static String deliver(
      AuthenticatingSMTPClient client, String from, List<String> to, String text)
      throws IOException {
    demand(client, client.setSender(from));
    for (String recipient : to) {
      demand(client, client.addRecipient(recipient));
    }
    try (Writer out = client.sendMessageData()) {
      if (out == null) {
        demand(client, false);
      } else {
        out.write(text);
      }
    }
    demand(client, client.completePendingCommand());
    String answer = reply(client);
    try {
      client.logout();
    } catch (IOException e) {
      // It is taken all the same, and must not be sent again.
    }
    return answer;
  }

  private static void demand(AuthenticatingSMTPClient client, boolean done) throws IOException {
    if (!done) {
      throw new IOException(
          client.getRemoteAddress().getHostAddress() + " refused the mail: " + reply(client));
    }
  }

  private static String reply(AuthenticatingSMTPClient client) {
    return client.getReplyString().strip().replaceAll("\\s+", " ");
  }
}
