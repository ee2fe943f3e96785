package community.cloudy.agent.community;

import static org.awaitility.Awaitility.await;

import community.cloudy.agent.Chromium;
import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.cli.Cloudy;
import community.cloudy.containers.Dockerd;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private final Namespaces namespaces = new Namespaces();
  private final Map<String, Namespace> boxes = new HashMap<>();
  private final Namespace between;

  Valley(Path folder, Dockerd atticEngine, Dockerd cellarEngine) throws Exception {
    this.folder = folder;
    this.atticEngine = atticEngine;
    this.cellarEngine = cellarEngine;
    site = new Site(folder);
    // Caddy and named run as users of their own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    String box = "containers: {engine: '%s'}\nservices: {web: {enabled: true}}";
    String dns = "containers: {engine: }\nservices: {bind: {enabled: true, recursion: false}}";
    between = namespaces.add();
    attic = node("attic", 1, atticEngine.namespace()).with(box.formatted(atticEngine.host()));
    cellar = node("cellar", 2, cellarEngine.namespace()).with(box.formatted(cellarEngine.host()));
    tower = node("tower", 3, namespaces.add()).with(dns);
    mill = node("mill", 4, namespaces.add()).with(dns);
  }

  private Site.Cloudy node(String name, int number, Namespace space) {
    boxes.put(name, space);
    return site
    .new Cloudy(
        name,
        "10.98.0." + number,
        space.enter("env", RunningAgent.paced(PACE)),
        "join: [10.98.0.3, 10.98.0.4]");
  }

  private void plug(String bridge, Site.Cloudy... nodes) throws Exception {
    for (Site.Cloudy node : nodes) {
      Namespace box = boxes.get(node.name());
      between.plug(bridge, node.name(), box, "eth0");
      box.up("eth0", node.address() + "/24");
    }
  }

  /** Starts all, has both doors signed, and gives both registries the app's image. */
  void start() throws Exception {
    between.bridge("left");
    between.bridge("right");
    between.plug("left", "wire", between, "wire2");
    between.run("ip link set dev wire2 master right up");
    plug("left", attic, tower);
    plug("right", cellar, mill);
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
    String made = attic.cloudy("web", "root", "create", root, file);
    cellar.cloudy("module", "config", "web", made.replaceAll("(?s).*([0-9A-F:]{95}).*", "root=$1"));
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
        new ProcessBuilder("sh", "-ec", script)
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
        "HOME=$PWD/home nsenter --net=%s unshare -m sh -c 'mount --bind %s.resolv /etc/resolv.conf; exec \"$@\"' sh %s"
            .formatted(boxes.get(node.name()).file(), node.name(), command));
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
    between.run("ip link set dev wire " + (holds ? "up" : "down"));
  }

  /** Ends all that runs on attic, as a power cut does. */
  void killAttic() throws Exception {
    String pids = atticEngine.docker("ps", "-q").lines().collect(Collectors.joining(" "));
    String programs =
        sh("docker -H %s inspect -f '{{.State.Pid}}' %s".formatted(atticEngine.host(), pids));
    between.run("ip link set dev attic nomaster");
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
    between.run("ip link set dev attic master left");
    atticEngine.startEngine();
  }

  @Override
  public void close() throws IOException {
    site.close();
    for (Site.Cloudy node : List.of(attic, cellar, tower, mill)) {
      RunningAgent.endAll(node.file(".data").resolve("services"));
    }
    namespaces.close();
  }
}
