package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Noting;
import community.cloudy.containers.Progress;
import community.cloudy.containers.SwarmRig;
import community.cloudy.containers.activation.Activation;
import community.cloudy.containers.activation.Board;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.LogOptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stacks on three real engines that are one Swarm. */
final class SwarmIT {
  private static final String SHOP =
      """
      services:
        web:
          image: IMAGE
          command: [sh, -c, "echo hello >/tmp/index.html; echo ready; exec httpd -f -p 80 -h /tmp"]
          ports: ["8080:80"]
          restart: always
          stop_grace_period: 1s
          deploy: {replicas: 3}
          labels: {cloudy.service.type: web}
        db:
          image: IMAGE
          command: [sh, -c, "date >> /data/starts; exec sleep 1000"]
          volumes: ["data:/data", "./notes:/notes"]
          restart: always
          stop_grace_period: 1s
        prepare:
          image: IMAGE
          command: ["true"]
      volumes: {data: {}}
      """
          .replace("IMAGE", Dockerd.BUSYBOX);
  private static final List<Grant> PORTS = List.of(Grant.parse("address:0.0.0.0"));

  @TempDir private static Path folder;
  private static SwarmRig swarm;
  private StacksRig rig;

  @BeforeAll
  static void start() throws Exception {
    swarm = SwarmRig.start(folder);
  }

  @AfterAll
  static void end() throws IOException {
    if (swarm != null) {
      swarm.close();
    }
  }

  @BeforeEach
  void connect() throws IOException {
    rig = new StacksRig(swarm.first().socket(), Files.createTempDirectory(folder, "stacks"));
  }

  @AfterEach
  void disconnect() {
    rig.removeAll();
    rig.close();
  }

  private static Wanted shared(String compose) {
    return new Wanted(StackFiles.of(compose), Map.of(), PORTS, true);
  }

  private ServiceState service(String name) {
    return rig.stacks.get("shop").services().orElseThrow().stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> nodes(ServiceState service) {
    Set<String> nodes = new TreeSet<>();
    service.containers().forEach(one -> nodes.add(one.labels().get(ComposeLabels.NODE)));
    return nodes;
  }

  private static String page(int node) throws IOException, InterruptedException {
    return swarm
        .first()
        .inside("busybox", "wget", "-qO-", "http://" + SwarmRig.address(node) + ":8080/")
        .strip();
  }

  /** One stack goes through all of it: to start it on three engines costs most. */
  @Test
  void aStackRunsIsStoppedRemovedAndRestoredAndLosesANode() throws Exception {
    servicesRunOnAllNodesAndDataStayHere();
    String starts = starts();
    Backups backups =
        new Backups(
            folder.resolve("saved"),
            rig.engine,
            rig.stacks,
            new DiskFloor(1),
            InstantSource.system());
    SavedStack saved = backups.create("shop", "asked", Progress.NONE);
    downLeavesNothingButData();
    isRemovedOnceNobodyUsesItsNetworkAnyMore();

    backups.restore(saved.id(), Optional.empty(), false, false, false, PORTS, "ana", Progress.NONE);

    assertThat(service("web").state()).isEqualTo(ServiceState.State.OK);
    assertThat(nodes(service("web"))).hasSize(3);
    assertThat(starts()).startsWith(starts);
    aNodeThatDoesNotAnswerIsNamed();
  }

  private void servicesRunOnAllNodesAndDataStayHere() throws Exception {
    List<String> notes = new ArrayList<>();
    assertThat(rig.stacks.queries().inSwarm()).isEmpty();
    rig.stacks.create(
        "shop",
        shared(SHOP + "networks: {default: {attachable: true}}\n"),
        "ana",
        new Noting(notes));

    assertThat(service("web").state()).isEqualTo(ServiceState.State.OK);
    assertThat(nodes(service("web"))).hasSize(3);
    assertThat(nodes(service("db"))).containsExactly(swarm.first().name());
    assertThat(service("prepare").state()).isEqualTo(ServiceState.State.DONE);
    assertThat(page(1) + page(3)).isEqualTo("hellohello");
    assertThat(notes)
        .contains("The service db has data on this node, and so runs here alone.")
        .anyMatch(note -> note.startsWith("A Swarm leaves these out: "));
    assertThat(rig.stacks.data("shop").own()).anyMatch(place -> place.source().equals("shop_data"));
    assertThat(logs(service("web"))).hasSize(3).allMatch(text -> text.contains("ready"));
    assertThat(announced(rig.engine, rig.stacks.queries()::inSwarm))
        .containsExactly("container-shop-web");
    try (StacksRig other = new StacksRig(swarm.last().socket(), folder.resolve("other"))) {
      assertThat(announced(other.engine, List::of)).isEmpty();
    }
  }

  /** Returns what a node announces of its containers, once it has looked. */
  private static Set<String> announced(Engine engine, Supplier<List<Container>> shared) {
    Map<String, ServiceSpec> specs = new ConcurrentHashMap<>();
    AtomicInteger looks = new AtomicInteger();
    Board board =
        new Board() {
          @Override
          public List<ServiceSpec> own() {
            looks.incrementAndGet();
            return List.copyOf(specs.values());
          }

          @Override
          public void announce(ServiceSpec spec) {
            specs.put(spec.id(), spec);
          }

          @Override
          public void withdraw(String id) {
            specs.remove(id);
          }

          @Override
          public void push(String id, Health health) {}
        };
    Health well = new Health(Health.State.OK, "connected");
    try (Activation activation =
        Activation.start(
            engine,
            board,
            (check, target, timeout) -> well,
            shared,
            name -> false,
            stack -> false)) {
      // The second look begins when the first is over.
      await().atMost(Duration.ofMinutes(1)).until(() -> looks.get() > 1);
      assertThat(activation.problems()).isEmpty();
    }
    return specs.keySet();
  }

  private List<String> logs(ServiceState service) {
    List<String> logs = new ArrayList<>();
    for (Container container : service.containers()) {
      StringBuilder text = new StringBuilder();
      try (var log =
          rig.engine
              .containers()
              .logs(container, LogOptions.tail(5), line -> text.append(line.text()))) {
        assertThat(log.await(Duration.ofMinutes(1))).isTrue();
      }
      logs.add(text.toString());
    }
    return logs;
  }

  private static String starts() throws IOException, InterruptedException {
    return swarm
        .first()
        .docker("run", "--rm", "-v", "shop_data:/data", Dockerd.BUSYBOX, "cat", "/data/starts");
  }

  @Test
  void anUpdateReachesAllNodesAndOneThatFailsIsTakenBack() throws Exception {
    String web = SHOP.substring(0, SHOP.indexOf("  db:"));
    rig.stacks.create("shop", shared(web), "ana", Progress.NONE);
    StackFiles other = StackFiles.of(web.replace("hello", "good day"));
    rig.stacks.update("shop", other, Optional.empty(), "ana", Progress.NONE);
    assertThat(page(2)).isEqualTo("good day");

    StackFiles broken = StackFiles.of(web.replace("echo ready", "exit 3"));
    assertThatThrownBy(
            () -> rig.stacks.update("shop", broken, Optional.empty(), "ana", Progress.NONE))
        .hasMessageContaining("the service web is exited (3) task: non-zero exit (3)")
        .hasMessageContaining("Version 2 is back");
    assertThat(page(1)).isEqualTo("good day");
  }

  private void aNodeThatDoesNotAnswerIsNamed() throws Exception {

    try {
      swarm.killLast();
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(rig.stacks.get("shop").problem())
                      .startsWith("web: 2 of 3 run; " + swarm.last().name() + " does not answer"));
      assertThat(service("web").state()).isEqualTo(ServiceState.State.FAILING);
      assertThat(service("db").state()).isEqualTo(ServiceState.State.OK);
    } finally {
      swarm.last().startEngine();
    }
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> service("web").state() == ServiceState.State.OK);
  }

  private void downLeavesNothingButData() throws Exception {

    rig.stacks.down("shop", Progress.NONE);
    assertThat(swarm.first().docker("service", "ls", "-q")).isEmpty();
    assertThat(swarm.first().docker("volume", "ls", "-q")).contains("shop_data");

    rig.stacks.up("shop", Progress.NONE);
    assertThat(service("web").containers())
        .hasSize(3)
        .allMatch(container -> container.state() == ContainerState.RUNNING);
  }

  private void isRemovedOnceNobodyUsesItsNetworkAnyMore() throws Exception {

    String guest = "run -d --rm --init --network shop_default " + Dockerd.BUSYBOX + " sleep 8";
    swarm.first().docker(guest.split(" "));

    rig.stacks.remove("shop", false, Progress.NONE);

    assertThat(swarm.first().docker("network", "ls")).doesNotContain("shop_default");
    assertThat(swarm.first().docker("volume", "ls", "-q")).doesNotContain("shop_data");
    assertThat(rig.stacks.list()).isEmpty();
  }

  @Test
  void whatASwarmCannotDoIsRefused() {
    String host = SHOP.replace("restart: always", "privileged: true");
    Plan plan =
        rig.stacks
            .queries()
            .plan("shop", new Wanted(StackFiles.of(host), Map.of(), List.of(), true));
    assertThat(plan.refusals())
        .anyMatch(refusal -> refusal.why().toString().equals("is not supported in a Swarm"))
        .anyMatch(refusal -> refusal.grants().equals(PORTS));
  }

  @Test
  void anEngineThatManagesNoSwarmSaysWhatToDo() throws IOException {
    Path root = Files.createTempDirectory(folder, "worker");
    try (StacksRig worker = new StacksRig(swarm.last().socket(), root)) {
      assertThatThrownBy(() -> worker.stacks.create("shop", shared(SHOP), "ana", Progress.NONE))
          .hasMessageContaining("this node is not a Swarm manager")
          .hasMessageContaining("docker swarm init");
    }
  }
}
