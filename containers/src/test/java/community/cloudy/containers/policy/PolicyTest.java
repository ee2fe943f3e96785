package community.cloudy.containers.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PolicyTest {
  private static final Policy POLICY =
      new Policy(Settings.of(Settings.LIMITS, "10.1.2.3", Path.of("/var/run/docker.sock")));

  private static Scope scope(String... grants) {
    Exceptions exceptions = Exceptions.NONE;
    for (String grant : grants) {
      exceptions = exceptions.with(Grant.parse(grant), "ana", Instant.EPOCH);
    }
    Path folder = Path.of("/srv/stacks/s");
    return new Scope("s", Optional.of(folder), exceptions, Set.of(), UnaryOperator.identity());
  }

  @Test
  void aFolderWhereTheAgentCannotLookIsRefusedWithTheWayOut() {
    Scope scope =
        new Scope(
            "s",
            Optional.of(Path.of("/srv/stacks/s")),
            scope("bind:/home").exceptions(),
            Set.of(),
            path -> {
              if (path.startsWith("/home")) {
                throw new UncheckedIOException(new AccessDeniedException("/home"));
              }
              return path;
            });
    Policy.Judgement judgement =
        POLICY.judge(
            YamlReader.read("test", "services: {a: {image: x, volumes: ['/home/ana:/x']}}"), scope);
    assertThat(judgement.refusals()).hasSize(1);
    assertThat(judgement.refusals().get(0).fix().toString()).contains("named volume");
  }

  private static Policy.Judgement judge(String yaml, String... grants) {
    return POLICY.judge(YamlReader.read("test", yaml), scope(grants));
  }

  private static Policy.Judgement service(String keys, String... grants) {
    return judge("services: {a: {image: x, " + keys + "}}", grants);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gpus: all",
        "uts: host",
        "cgroup: host",
        "use_api_socket: true",
        "provider: {type: awesomecloud}",
        "post_start: [{command: x, privileged: true}]",
        "develop: {watch: [{path: /etc, action: sync, target: /x}]}",
        "models: [m]",
        "env_file: [{path: /etc/shadow}]",
        "label_file: /etc/shadow",
        "volumes_from: ['container:other']",
        "devices: [{source: /dev/sda, target: /dev/sda}]",
        "network_mode: 'service:other'",
        "pid: 'service:other'",
        "volumes: [{type: image, source: x, target: /x}]",
        "volumes: [{type: bind, source: /etc, target: /x, bind: {recursive: enabled}}]",
        "volumes: ['/srv/stacks/s/../other:/x']",
        "volumes: ['/srv/stacks/s2:/x']",
        "build: {context: /srv/stacks/s, additional_contexts: {a: /etc}}",
        "build: {context: /srv/stacks/s, ssh: [default]}",
        "build: {context: /srv/stacks/s, privileged: true}",
        "build: {context: /srv/stacks/s, dockerfile_inline: FROM x}",
        "networks: {n: {driver_opts: {a: b}}}",
        "healthcheck: {test: x, evil: 1}",
        "privileged: yes",
        "new_key_of_tomorrow: 1",
      })
  void refusesWhatItDoesNotKnow(String keys) {
    assertThat(service(keys).refusals()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "privileged: true | privileged",
        "devices: ['/dev/ttyUSB0:/dev/ttyUSB0'] | device:/dev/ttyUSB0",
        "volumes: ['/srv/media/films:/f:ro'] | bind:/srv/media",
        "cap_add: [NET_ADMIN] | cap:NET_ADMIN",
        "volumes: ['/srv/stacks/s/a:/a', '/srv/stacks/s/a/logs:/logs'] | nested",
        "network_mode: host | host:network",
        "pid: host | host:pid",
        "security_opt: ['seccomp:unconfined'] | security:seccomp:unconfined",
        "sysctls: {kernel.msgmax: 1} | sysctl:kernel.msgmax",
        "mem_limit: 20g | memory:20g",
        "ports: ['192.168.1.2:80:80'] | address:192.168.1.2",
      })
  void allowsWhatAnAdminGrantedAndNoMore(String keys, String grant) {
    assertThat(service(keys).refusals()).isNotEmpty();
    assertThat(service(keys, grant).refusals()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"bridge:br-mail, 0", "bridge:br-lan, 1", "network:br-mail, 1"})
  void aBridgeHasTheNameThatWasGranted(String grant, int refusals) {
    String model =
        "{services: {a: {image: x}}, networks: {n: {driver_opts: {com.docker.network.bridge.name: br-mail}}}}";

    assertThat(POLICY.judge(YamlReader.read("test", model), scope(grant)).refusals())
        .hasSize(refusals);
  }

  @Test
  void aGrantedFolderDoesNotGrantTheEngine() {
    String socket = "volumes: ['/var/run/docker.sock:/s']";

    assertThat(service(socket, "bind:/var/run").refusals()).hasSize(1);
    assertThat(service(socket, "bind:/var/run", "engine-socket").refusals()).isEmpty();
    assertThat(service("volumes: ['/:/host']", "bind:/").refusals()).hasSize(1);
  }

  @Test
  void theEnginesSocketNeedsNoFolderBeside() {
    String socket = "volumes: ['/var/run/docker.sock:/s']";

    assertThat(service(socket, "engine-socket").refusals()).isEmpty();
    assertThat(service("volumes: ['/var/run:/s']", "engine-socket").refusals()).hasSize(1);
  }

  @Test
  void everybodyMayReadTheClockAndNobodyMayChangeIt() {
    assertThat(service("volumes: ['/etc/localtime:/l:ro', '/lib/modules:/m:ro']").refusals())
        .isEmpty();
    assertThat(service("volumes: ['/etc/localtime:/etc/localtime']").refusals()).hasSize(1);
    assertThat(service("volumes: ['/lib/modules/x:/m:ro']").refusals()).hasSize(1);
  }

  @Test
  void oneDecisionLetsAllPassThatAnybodyCanAllow() {
    String keys =
        "cap_add: [NET_ADMIN, SYS_MODULE], network_mode: host, runtime: x, "
            + "volumes: ['/var/run/docker.sock:/s', '/srv/My films:/f']";
    Decision decision = Decision.of(service(keys).refusals());

    assertThat(decision.grants())
        .extracting(grant -> grant + ": " + grant.allows())
        .containsExactly(
            "cap:NET_ADMIN: change addresses, routes and the firewall of the network it is in",
            "cap:SYS_MODULE: load modules into the kernel, which gives root access to this node",
            "host:network: use this node's own network: all its ports and their traffic",
            "engine-socket: control Docker, which gives root access to this node",
            "bind:/srv/My films: read and change what is in /srv/My films");
    assertThat(decision.rest()).extracting(Refusal::key).containsExactly("services.a.runtime");
    String[] grants = decision.grants().stream().map(Grant::toString).toArray(String[]::new);
    assertThat(service(keys, grants).refusals()).isEqualTo(decision.rest());
  }

  @Test
  void noRefusalNamesAnExceptionThatNobodyCanGrant() {
    assertThat(service("cap_add: ['A B'], devices: ['x:/y']").refusals())
        .hasSize(2)
        .allMatch(
            refusal ->
                refusal.grants().isEmpty() && !refusal.fix().toString().contains("exception"));
  }

  @Test
  void mountsConfigsWhereTheyAreWanted() {
    String run =
        YamlWriter.write(
            judge(
                    "services: {a: {image: x, configs: [{source: c, target: /etc/c}, d]}}\n"
                        + "configs: {c: {file: /srv/stacks/s/c}, d: {file: /srv/stacks/s/d}}")
                .allowed());

    assertThat(run).contains("/srv/stacks/s/c:/etc/c:ro", "/srv/stacks/s/d:/d:ro");
  }

  @Test
  void theRefusalSaysTheExceptionToAskFor() {
    assertThat(service("privileged: true").refusals().get(0).toString())
        .isEqualTo(
            "services.a.privileged gives the container full access to the machine. Remove it, or ask an admin for the exception privileged.");
  }

  @Test
  void addsLimitsRotationAndTheNodesAddress() {
    String run = YamlWriter.write(service("ports: ['8080:80', '127.0.0.1:1:1/udp']").allowed());

    assertThat(run)
        .contains("\"mem_limit\": 536870912", "\"memswap_limit\": 536870912", "\"cpus\": 1.000")
        .contains("\"pids_limit\": 256", "\"max-size\": \"10m\"", "\"max-file\": \"3\"")
        .contains("\"10.1.2.3:8080:80/tcp\"", "\"127.0.0.1:1:1/udp\"")
        .contains("- \"no-new-privileges:true\"");
  }

  @Test
  void whatItAllowedItAllowsAgain() {
    Policy.Judgement first =
        service(
            "ports: [{target: 80, published: '8080', host_ip: '::', mode: ingress}], "
                + "entrypoint: [sh], deploy: {replicas: 2, resources: {limits: {memory: 64m}}}");

    Policy.Judgement second =
        POLICY.judge(YamlReader.read("run", YamlWriter.write(first.allowed())), scope());

    assertThat(YamlWriter.write(second.allowed())).isEqualTo(YamlWriter.write(first.allowed()));
    assertThat(YamlWriter.write(first.allowed()))
        .contains("\"scale\": 2", "\"mem_limit\": \"64m\"", "\"init\": true");
  }

  @Test
  void putsNoInitBeforeAnInit() {
    assertThat(YamlWriter.write(service("entrypoint: /init").allowed())).doesNotContain("\"init\"");
    assertThat(YamlWriter.write(service("command: sh").allowed())).doesNotContain("\"init\"");
  }

  @Test
  void refusesABindBeneathAWritableOneOfAnotherService() {
    String both =
        "services: {a: {image: x, volumes: ['/srv/stacks/s/d:/d']}, "
            + "b: {image: x, volumes: ['/srv/stacks/s/d/e:/e%s']}}";

    assertThat(judge(both.formatted("")).refusals()).hasSize(1);
    assertThat(judge(both.formatted(":ro")).refusals()).hasSize(1);
    assertThat(judge(both.replace("/d:/d", "/d:/d:ro").formatted("")).refusals()).isEmpty();
  }

  @Test
  void exceptionsSurviveTheirFile() {
    Exceptions exceptions =
        Exceptions.NONE
            .with(Grant.parse("privileged"), "ana", Instant.parse("2026-01-02T03:04:05Z"))
            .with(Grant.parse("bind:/srv/My  films"), "jo", Instant.EPOCH);

    assertThat(Exceptions.parse(exceptions.format())).isEqualTo(exceptions);
    assertThat(exceptions.format()).contains("2026-01-02T03:04:05Z ana privileged\n");
  }

  @Test
  void whoIsPrivilegedIsAskedForNothingThatComesWithIt() {
    String keys =
        "privileged: true, cap_add: [SYS_ADMIN], devices: ['/dev/sda'], security_opt:"
            + " ['label=disable']";
    assertThat(service(keys).refusals())
        .singleElement()
        .extracting(refusal -> refusal.grants().get(0).toString())
        .isEqualTo("privileged");
    assertThat(service(keys, "privileged").refusals()).isEmpty();
    assertThat(service(keys.replace("true", "false"), "privileged").refusals()).hasSize(3);
  }
}
