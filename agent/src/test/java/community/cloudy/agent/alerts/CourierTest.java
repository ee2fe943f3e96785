package community.cloudy.agent.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.config.AlertsConfig;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.Language;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What arrives at a server that says what the test wants. */
@Timeout(60)
final class CourierTest {
  private static final Alert ALERT =
      new Alert(
          "attic",
          new TreeMap<>(Map.of("stack música", Message.uncoded("not working: db."))),
          new TreeSet<>(List.of("disk")),
          new TreeSet<>());

  private static String heard(String to, Dialogue dialogue) throws Exception {
    return heard(to, Optional.empty(), dialogue);
  }

  /** Sends the alert from an address; returns all that the server heard. */
  private static String heard(String to, Optional<String> from, Dialogue dialogue)
      throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<String> heard =
          CompletableFuture.supplyAsync(
              () -> {
                try (Socket socket = server.accept()) {
                  return dialogue.with(
                      new BufferedReader(
                          new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)),
                      socket.getOutputStream());
                } catch (IOException e) {
                  throw new IllegalStateException(e);
                }
              });
      String place = "127.0.0.1:" + server.getLocalPort();
      assertThat(
              new Courier(config(place, from), () -> Instant.EPOCH)
                  .send(URI.create(to.formatted(place)), ALERT))
          .startsWith("127.0.0.1: 2");
      return heard.get(60, TimeUnit.SECONDS);
    }
  }

  private static AlertsConfig config(String server, Optional<String> from) {
    return new AlertsConfig(
        List.of(),
        URI.create("smtp://" + server),
        Optional.empty(),
        Optional.empty(),
        from,
        Language.EN);
  }

  private interface Dialogue {
    String with(BufferedReader in, OutputStream out) throws IOException;
  }

  private static Dialogue http(int code) {
    return (in, out) -> {
      StringBuilder heard = new StringBuilder();
      int length = 0;
      for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
        heard.append(line).append('\n');
        if (line.startsWith("Content-Length: ")) {
          length = Integer.parseInt(line.substring("Content-Length: ".length()));
        }
      }
      for (int bytes = 0; bytes < length; ) {
        int next = in.read();
        heard.append((char) next);
        bytes += Character.toString(next).getBytes(StandardCharsets.UTF_8).length;
      }
      out.write(
          ("HTTP/1.1 " + code + " x\r\nContent-Length: 0\r\n\r\n")
              .getBytes(StandardCharsets.US_ASCII));
      return heard.toString();
    };
  }

  private static String smtp(BufferedReader in, OutputStream out) throws IOException {
    return smtp(in, out, "no such word");
  }

  /** Answers until it hears {@code last}. */
  private static String smtp(BufferedReader in, OutputStream out, String last) throws IOException {
    StringBuilder heard = new StringBuilder();
    boolean inMail = false;
    out.write("220 relay\r\n".getBytes(StandardCharsets.US_ASCII));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      heard.append(line).append('\n');
      if (line.equals(last)) {
        break;
      }
      inMail = inMail && !line.equals(".");
      if (!inMail) {
        boolean begins = line.equals("DATA");
        out.write((begins ? "354 go on\r\n" : "250 fine\r\n").getBytes(StandardCharsets.US_ASCII));
        inMail = begins;
      }
    }
    return heard.toString();
  }

  @Test
  void webhooksGetJson() throws Exception {
    String heard = heard("http://%s/hook?key=a", http(204));

    assertThat(heard).startsWith("POST /hook?key=a HTTP/1.1\n");
    assertThat(Json.read(heard.substring(heard.indexOf('{')).getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(ALERT.json());
    assertThat(ALERT.json().path("text").asText()).contains("not working: db.");
  }

  @Test
  void ntfyGetsTextBelowATitle() throws Exception {
    String heard = heard("ntfy://%s/attic?secure=false", http(200));

    assertThat(heard)
        .startsWith("POST /attic HTTP/1.1\n")
        .contains("Title: =?utf-8?B?", "Tags: warning")
        .endsWith("stack música: not working: db.\ndisk works again.");
  }

  @Test
  void peopleGetMailThatServersTake() throws Exception {
    String heard = heard("mailto:ana@example.org", CourierTest::smtp);

    assertThat(heard)
        .contains(
            "EHLO [127.0.0.1]\n",
            "MAIL FROM:<ana@example.org>",
            "RCPT TO:<ana@example.org>",
            "From: Cloudy <ana@example.org>\n",
            "Date: Thu, 1 Jan 1970 00:00:00 +0000\n",
            "\n\nstack música: not working: db.\ndisk works again.\n")
        .containsPattern("\nMessage-ID: <[0-9a-f-]{36}@example\\.org>\n")
        .containsPattern("\nSubject: =\\?utf-8\\?B\\?[^ \n]+\\?=\n =\\?utf-8");
    assertThat(heard.lines()).allMatch(line -> line.length() <= 76);
  }

  @Test
  void theOwnerNamesAnotherSender() throws Exception {
    assertThat(heard("mailto:ana@example.org", Optional.of("box@example.net"), CourierTest::smtp))
        .contains("MAIL FROM:<box@example.net>", "From: Cloudy <box@example.net>")
        .containsPattern("Message-ID: <[^@]+@example\\.net>");
  }

  @Test
  void whatWasTakenIsSentThoughTheServerLeavesWithoutAWord() throws Exception {
    assertThat(heard("mailto:ana@example.org", (in, out) -> smtp(in, out, "QUIT")))
        .endsWith("\n.\nQUIT\n");
  }

  @Test
  void whatIsNotTakenWasNotSent() {
    assertThatThrownBy(() -> heard("http://%s/hook", http(404)))
        .isInstanceOf(IOException.class)
        .hasMessage("127.0.0.1 answered 404");
  }

  @Test
  void saysWhichMailServerIsNotThere() throws Exception {
    int port = Ports.free();
    Courier courier = new Courier(config("127.0.0.1:" + port, Optional.empty()), Instant::now);

    assertThatThrownBy(() -> courier.send(URI.create("mailto:ana@example.org"), ALERT))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the mail server 127.0.0.1, port " + port)
        .hasMessageEndingWith("Correct it under This box, Settings (alerts.mail_server).");
  }
}
