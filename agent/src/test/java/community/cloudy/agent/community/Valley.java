package community.cloudy.agent.community;

import static org.awaitility.Awaitility.await;

import community.cloudy.agent.Chromium;
import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.cli.Cloudy;
import community.cloudy.containers.Dockerd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Four nodes in namespaces. On one side of a link are attic and tower, on the other cellar and
 * mill. The first of each has a real engine and a front door, the second a DNS server and visitors.
 */
final class Valley implements AutoCloseable {
  static final int PACE = Integer.getInteger("cloudy.pace", 10);
  static final String APP = "https://pad.attic.cloudy.internal";
  static final String IMAGE = "127.0.0.1:5000/cloudy/pad:1";

  private static final String SPACE = "cv" + ProcessHandle.current().pid();
  private static final String NETWORK =
      """
      for n in net tower mill; do ip netns add $S$n; ip -n $S$n link set lo up; done
      n() { ip -n ${S}net link "$@"; }
      n add name left type bridge; n add name right type bridge
      n add name wire type veth peer name wire2
      n set dev wire master left up; n set dev wire2 master right up
      n set dev left up; n set dev right up
      plug() {
        n add name $1 type veth peer name eth0 netns $2; n set dev $1 master $3 up
        ip -n $2 addr add $4/24 dev eth0; ip -n $2 link set eth0 up
      }
      plug attic %s left 10.98.0.1; plug tower ${S}tower left 10.98.0.3
      plug cellar %s right 10.98.0.2; plug mill ${S}mill right 10.98.0.4
      """;

  /** SQLite behind a web server: it notes each second, and what people send. */
  private static final String PAD =
      """
      mkdir -p pad/root/bin pad/root/www/cgi-bin; cd pad
      cp /usr/bin/sqlite3 root/bin/
      ldd /usr/bin/sqlite3 | grep -o '/[^ ]*' | xargs cp -L --parents -t root
      cat > root/bin/pad <<'END'
      #!/bin/sh
      sqlite3 /data/pad.db 'pragma journal_mode=wal; create table if not exists notes(text); create table if not exists ticks(at)'
      trap 'exit 0' TERM
      httpd -p 8080 -h /www
      while :; do sqlite3 -cmd '.timeout 9000' /data/pad.db "insert into ticks values($(date +%s))"; sleep 1; done
      END
      cat > root/www/cgi-bin/index.cgi <<'END'
      #!/bin/sh
      sql() { sqlite3 -cmd '.timeout 9000' /data/pad.db "$1"; }
      [ $REQUEST_METHOD = GET ] || sql "insert into notes values('$(head -c $CONTENT_LENGTH)')" || exit
      printf 'Content-Type: text/html\\r\\n\\r\\n'
      sql "select 'notes [' || ifnull(group_concat(text), '') || '] last ' || (select max(at) from ticks) from notes"
      END
      chmod +x root/bin/pad root/www/cgi-bin/index.cgi
      printf 'FROM %s\\nCOPY root/ /\\nCMD ["pad"]\\n' "$1" > Dockerfile
      """;

  final Site.Cloudy attic;
  final Site.Cloudy cellar;
  final Site.Cloudy tower;
  final Site.Cloudy mill;
  final Dockerd atticEngine;
  final Dockerd cellarEngine;
  private final Path folder;
  private final Site site;

  Valley(Path folder, Dockerd atticEngine, Dockerd cellarEngine) throws IOException {
    this.folder = folder;
    this.atticEngine = atticEngine;
    this.cellarEngine = cellarEngine;
    site = new Site(folder);
    // Caddy and named run as users of their own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    String box = "containers: {engine: '%s'}\nservices: {web: {enabled: true}}";
    String dns = "containers: {engine: }\nservices: {bind: {enabled: true, recursion: false}}";
    attic = node("attic", 1, atticEngine.name()).with(box.formatted(atticEngine.host()));
    cellar = node("cellar", 2, cellarEngine.name()).with(box.formatted(cellarEngine.host()));
    tower = node("tower", 3, SPACE + "tower").with(dns);
    mill = node("mill", 4, SPACE + "mill").with(dns);
  }

  private Site.Cloudy node(String name, int number, String space) {
    return site
    .new Cloudy(
        name,
        "10.98.0." + number,
        List.of("nsenter", "--net=/run/netns/" + space, "env", RunningAgent.paced(PACE)),
        "join: [10.98.0.3, 10.98.0.4]");
  }

  /** Starts all, has both doors signed, and gives both registries the app's image. */
  void start() throws Exception {
    sh(NETWORK.formatted(atticEngine.name(), cellarEngine.name()));
    for (Site.Cloudy node : List.of(tower, mill, attic, cellar)) {
      node.start();
    }
    sh("set -- " + Dockerd.BUSYBOX + "\n" + PAD);
    sh("DOCKER_BUILDKIT=0 docker -H %s build -q -t %s pad".formatted(atticEngine.host(), IMAGE));
    atticEngine.docker("push", "-q", IMAGE);
    cellarEngine.copyRegistry(atticEngine);
    // The tag names something else by the time that the neighbour looks.
    cellarEngine.push(IMAGE, 1);
    String root = folder.resolve("root.p12").toString();
    String file =
        "--password-file=" + Files.writeString(folder.resolve("words"), "bread and honey\n");
    until(() -> attic.cloudy("web", "requests").contains("cellar"));
    attic.cloudy("web", "root", "create", root, file);
    attic.cloudy("web", "sign", "attic", "cellar", "--root", root, file);
    sh(
        """
        openssl pkcs12 -in root.p12 -passin file:words -nokeys -cacerts | openssl x509 -out root.pem
        mkdir -p home/.pki/nssdb
        certutil -d sql:home/.pki/nssdb -N --empty-password
        certutil -d sql:home/.pki/nssdb -A -t C,, -n valley -i root.pem
        """);
    until(() -> cellar.cloudy("module", "show", "web").contains("https://cellar"));
  }

  static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(PACE == 1 ? 45 : 5)).ignoreExceptions().until(condition);
  }

  String sh(String script) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-ec", "S=" + SPACE + "\n" + script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(script + ": " + said);
    }
    return said;
  }

  /** Runs a program as somebody does whose DNS server is that node. */
  private String visiting(Site.Cloudy node, String command) throws Exception {
    Files.writeString(node.file(".resolv"), "nameserver " + node.address() + "\n");
    return sh(
        "HOME=$PWD/home nsenter --net=/run/netns/${S}%s unshare -m sh -c 'mount --bind %1$s.resolv /etc/resolv.conf; exec \"$@\"' sh %s"
            .formatted(node.name(), command));
  }

  /** Returns what is answered, and after it the status and who answered. */
  String curl(Site.Cloudy node, String arguments) throws Exception {
    return visiting(
        node,
        "curl -sS --noproxy '*' -m 20 --cacert root.pem -w ' %{http_code} from %{remote_ip}' "
            + arguments);
  }

  /**
   * Returns the page in a browser that has the community's root, and shows none without a padlock.
   */
  String chromium(Site.Cloudy node, String arguments) throws Exception {
    return visiting(
        node,
        "timeout 60 %s --headless --no-sandbox --disable-gpu --disable-background-networking --no-proxy-server --dump-dom %s 2>/dev/null"
            .formatted(Chromium.PROGRAM, arguments));
  }

  void link(boolean holds) throws Exception {
    sh("ip -n ${S}net link set dev wire " + (holds ? "up" : "down"));
  }

  /** Ends all that runs on attic, as a power cut does. */
  void killAttic() throws Exception {
    String pids = atticEngine.docker("ps", "-q").lines().collect(Collectors.joining(" "));
    String programs =
        sh("docker -H %s inspect -f '{{.State.Pid}}' %s".formatted(atticEngine.host(), pids));
    sh("ip -n ${S}net link set dev attic nomaster");
    attic.kill();
    atticEngine.killEngine();
    programs
        .lines()
        .map(Long::parseLong)
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .forEach(ProcessHandle::destroyForcibly);
    RunningAgent.endAll(attic.file(".data").resolve("services"));
  }

  /** Gives attic its power back, but for the agent. */
  void powerAttic() throws Exception {
    sh("ip -n ${S}net link set dev attic master left");
    atticEngine.startEngine();
  }

  @Override
  public void close() throws IOException {
    site.close();
    for (Site.Cloudy node : List.of(attic, cellar, tower, mill)) {
      RunningAgent.endAll(node.file(".data").resolve("services"));
    }
    try {
      sh("for n in net tower mill; do ip netns del $S$n || :; done");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
