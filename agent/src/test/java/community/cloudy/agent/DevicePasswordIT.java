package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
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

  @AfterEach
  void end() throws Exception {
    servers.forEach(Process::destroyForcibly);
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

      assertThat(node.run("device", "rm", "maria", "phone").exit()).isZero();
      for (String way : ways) {
        assertThat(status(way)).as(way).isEqualTo("401");
      }
      assertThat(node.log() + node.run("module", "logs", "web").output()).doesNotContain(phone);
      node.run("module", "disable", "web");
    }
  }
}
