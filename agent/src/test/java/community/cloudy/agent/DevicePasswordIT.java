package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.services.spi.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Programs without a browser pass a closed door: rclone's WebDAV client, to rclone's server. */
@Timeout(400)
@Tag("web")
final class DevicePasswordIT {
  private static final Duration SOON = Duration.ofSeconds(90);
  private static final String DOMAIN = "cloud.example.org";

  @TempDir private Path folder;
  private final List<Process> servers = new ArrayList<>();
  private int port;
  private HttpServer echo;
  private String curlEcho;

  @AfterEach
  void end() throws Exception {
    servers.forEach(Process::destroyForcibly);
    if (echo != null) {
      echo.stop(0);
    }
    RunningAgent.endServices(folder);
  }

  private String said(String command) throws Exception {
    return new Bash(folder).said(command);
  }

  private String status(String arguments) throws Exception {
    return said(
        "curl -sS -o /dev/null -w '%{http_code}' --cacert c.pem --resolve '*:"
            + port
            + ":127.0.0.1' "
            + arguments);
  }

  /** Serves WebDAV as a site that only maria may open, and returns its address. */
  private String serve(RunningAgent node, String name, String login) throws Exception {
    int at = Ports.free();
    servers.add(
        new Bash(folder)
            .start(
                name,
                "rclone serve webdav --dir-cache-time 0s --addr 127.0.0.1:%d %s files"
                    .formatted(at, login)));
    assertThat(node.run("announce", "--type", "website", "--name", name, "--port=" + at).exit())
        .isZero();
    await().atMost(SOON).until(() -> node.run("web", "allow", name, "maria").exit() == 0);
    String url = "https://%s.%s:%d".formatted(name, DOMAIN, port);
    await()
        .atMost(SOON)
        .until(
            () ->
                said("curl -s -o /dev/null 127.0.0.1:%d && echo up".formatted(at)).equals("up")
                    && status(url).equals("401"));
    return url;
  }

  /** Its names are in no DNS: so it has a list of hosts of its own. */
  private String rclone(String url, String user, String password, String command) throws Exception {
    return said(
        ("unshare -m sh -c 'mount --bind hosts /etc/hosts; rclone --ca-cert c.pem --retries 1 --low-level-retries 1 --config /dev/null"
                + " --webdav-url %s --webdav-user %s --webdav-pass $(rclone obscure %s) %s'")
            .formatted(url, user, password, command));
  }

  /** Announces a public site that shows its Authorization, and never ends its events. */
  private String echo(RunningAgent node) throws Exception {
    echo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    echo.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(
                  ("got " + exchange.getRequestHeaders().getFirst("Authorization") + "\n")
                      .getBytes(StandardCharsets.UTF_8));
          exchange.getResponseBody().flush();
          if (!exchange.getRequestURI().getPath().equals("/events")) {
            exchange.close();
          }
        });
    echo.start();
    node.run("announce", "--type=website", "--name=echo", "--port=" + echo.getAddress().getPort());
    String curl =
        "curl -sSN --cacert c.pem --resolve '*:%d:127.0.0.1' https://echo.%s:%1$d"
            .formatted(port, DOMAIN);
    await().atMost(SOON).until(() -> said(curl).equals("got null"));
    return curl;
  }

  private void aPublicSiteGetsNoDevicePassword(RunningAgent node, String device) throws Exception {
    curlEcho = echo(node);
    for (String user : List.of("a", "ab", "abc")) {
      assertThat(said(curlEcho + " -u " + user + ":" + device)).isEqualTo("got null");
    }
    assertThat(said(curlEcho + " -u a:" + device + "+b")).isEqualTo("got Basic YTpi");
    String ofTheApp = "a:aaaaa-bbbbb-ccccc-ddddd";
    assertThat(said(curlEcho + " -u " + ofTheApp))
        .endsWith(Base64.getEncoder().encodeToString(ofTheApp.getBytes(StandardCharsets.UTF_8)));
  }

  private void aLockEndsAnOpenStream(RunningAgent node, String device) throws Exception {
    node.run("web", "allow", "echo", "joan");
    await().atMost(SOON).until(() -> !said(curlEcho).startsWith("got"));
    Process stream =
        new Bash(folder)
            .start(
                "stream",
                "%s/events -o events -H 'Accept: text/event-stream' -u joan:%s"
                    .formatted(curlEcho, device));
    servers.add(stream);
    await().atMost(SOON).until(() -> said("cat events").equals("got null"));

    assertThat(node.run("user", "lock", "joan").exit()).isZero();

    await().atMost(SOON).until(() -> !stream.isAlive());
    await()
        .atMost(SOON)
        .until(() -> status("https://echo.%s:%d".formatted(DOMAIN, port)).equals("401"));
  }

  @Test
  void aDevicePassesInEachWayUntilItIsRevoked() throws Exception {
    for (String program : List.of("/usr/bin/caddy", "/usr/bin/rclone")) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    assumeTrue(said("unshare -m echo may").equals("may"), "needs root");
    // Caddy runs as a user of its own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    new Bash(folder).certificate(DOMAIN);
    said(
        "mkdir files; echo bread > note; echo 'bread and honey' > word; echo 127.0.0.1 plain.%1$s own.%1$s > hosts"
            .formatted(DOMAIN));
    port = Ports.free();
    String web =
        "services:\n  web: {enabled: true, trusted: true, domain: %s, https_port: %d, http_port: %d, certificates: [{certificate: %s/c.pem, key: %4$s/k.pem}]}"
            .formatted(DOMAIN, port, Ports.free(), folder);
    try (RunningAgent node = RunningAgent.start(folder, "", web)) {
      for (String name : List.of("maria", "joan")) {
        assertThat(
                node.run(
                        "user",
                        "add",
                        name,
                        "--role",
                        "viewer",
                        "--password-file=" + folder.resolve("word"))
                    .exit())
            .isZero();
      }
      String phone = node.run("device", "add", "maria", "phone").output().strip();
      String other = node.run("device", "add", "joan", "phone").output().strip();
      String plain = serve(node, "plain", "");
      String own = serve(node, "own", "--user dav --pass a+b:c");

      assertThat(rclone(plain, "maria", phone, "copy note :webdav:shelf")).isEmpty();
      assertThat(folder.resolve("files/shelf/note")).hasContent("bread");
      assertThat(rclone(own, "dav", phone + "+a+b:c", "moveto :webdav:shelf/note :webdav:moved"))
          .isEmpty();
      assertThat(folder.resolve("files/moved")).hasContent("bread");
      List<String> ways =
          List.of(
              "-u maria:%s %s/moved".formatted(phone, plain),
              "-u dav:%s+a+b:c %s/moved".formatted(phone, own),
              "-u dav:a+b:c -H 'X-Cloudy-Device: %s' %s/moved".formatted(phone, own),
              "-u dav:a+b:c %s/.cloudy/device/%s/moved".formatted(own, phone));
      for (String way : ways) {
        assertThat(status(way)).as(way).isEqualTo("200");
      }
      assertThat(status("-u dav:%s+wrong %s/moved".formatted(phone, own)))
          .as("the app's own login")
          .isEqualTo("401");
      assertThat(status("-u 'maria:bread and honey' " + plain))
          .as("the account's password")
          .isEqualTo("401");
      assertThat(status("-u maria:%s %s".formatted(other, plain)))
          .as("who may not")
          .isEqualTo("403");
      assertThat(
              status(
                  "-u maria:%s -H 'X-Cloudy-Device: %1$s' https://%s:%d/v1/members"
                      .formatted(phone, DOMAIN, port)))
          .as("the API")
          .isEqualTo("401");

      aPublicSiteGetsNoDevicePassword(node, other);
      aLockEndsAnOpenStream(node, other);

      assertThat(node.run("device", "rm", "maria", "phone").exit()).isZero();
      for (String way : ways) {
        assertThat(status(way)).as(way).isEqualTo("401");
      }
      assertThat(node.log() + node.run("module", "logs", "web").output()).doesNotContain(phone);
      node.run("module", "disable", "web");
    }
  }
}
