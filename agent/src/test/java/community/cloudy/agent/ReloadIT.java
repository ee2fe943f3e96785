package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import community.cloudy.agent.api.RawHttp;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that is changed only through its files. */
@Timeout(600)
final class ReloadIT {
  private static final Duration SOON = Duration.ofMinutes(2);
  @TempDir private Path folder;

  private void write(String yaml) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("conf.d")).resolve("90.yaml"), yaml);
  }

  private String reload(RunningAgent agent, String yaml) throws IOException {
    write(yaml);
    RunningAgent.Result result = agent.run("reload");
    assertThat(result.exit()).as(result.output()).isZero();
    return result.output();
  }

  private static String doctor(RunningAgent agent) {
    return agent.run("doctor", "-o", "json").output();
  }

  @Test
  void namesWhatWaitsForARestartUntilThen() throws IOException {
    Path key = Files.writeString(folder.resolve("key"), FirstConfig.newKey());
    String yaml = "gossip: {encrypt_key_file: %s, profile: mesh}".formatted(key);
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      write("log: {level: info}");
      assertThat(doctor(agent)).contains("not in use yet: log.level");
      assertThat(
              reload(
                  agent,
                  "gossip: {compression: yes, reconnect_timeout: 1 day}\nalerts: {language: ca}"))
          .doesNotContain("restart");
      assertThat(doctor(agent)).doesNotContain("-needed");

      assertThat(reload(agent, yaml))
          .contains("wait for a restart: gossip.profile, gossip.encrypt_key_file.");
      assertThat(RawHttp.unix(folder.resolve("sock")).get("/v1/issues").body())
          .contains("config-restart-needed");
    }
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(doctor(agent)).doesNotContain("-needed");
      Files.writeString(key, FirstConfig.newKey());
      assertThat(reload(agent, yaml)).contains("wait for a restart: gossip.encrypt_key_file.");
    }
  }

  @Test
  void announcesWhatTheFilesSayAndLeavesTheRest() throws IOException {
    String both =
        "announcements: {wiki: {type: web, scheme: http, port: %d, check: {kind: none}}, shop: {type: web, port: 9, check: {kind: none}}}";
    write(both.formatted(8080));
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(
              agent
                  .run("announce --type web --name byhand --port 7 --check none -o json".split(" "))
                  .output())
          .contains("tcp://127.0.0.1:7");
      assertThat(agent.run("withdraw", "wiki").output()).contains("announced by the configuration");
      assertThat(agent.run("services").output()).contains("http://127.0.0.1:8080", "shop");
      reload(agent, both.formatted(8081).replace("shop", "mill"));
      assertThat(agent.run("services").output())
          .contains(":8081", "mill")
          .doesNotContain(":8080", "shop");
    }
    write("");
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(agent.run("services").output()).contains("byhand").doesNotContain("wiki", "mill");
    }
  }

  /** Returns the answer to a login, whose cookie is kept. */
  private String login(RunningAgent agent, String user, String password) throws Exception {
    return new Bash(folder)
        .said(
            "curl -s -c cookies --json '{\"login\": \"%s\", \"password\": \"%s\"}' %s/v1/login"
                .formatted(user, password, agent.url()));
  }

  private String token(RunningAgent agent, String login) throws Exception {
    String csrf = Json.read(login.getBytes(StandardCharsets.UTF_8)).path("csrf").asText();
    return new Bash(folder)
        .said(
            "curl -s -b cookies -H 'X-Cloudy-Csrf: %s' --json '{\"name\": \"script\", \"role\": \"admin\"}' %s/v1/tokens | jq -r .token"
                .formatted(csrf, agent.url()))
        .strip();
  }

  private String status(RunningAgent agent, String path) throws Exception {
    return new Bash(folder)
        .said("curl -s -b cookies -o /dev/null -w '%{http_code}' " + agent.url() + path)
        .strip();
  }

  @Test
  void setsTheAdminsPasswordOnlyWhenItsFileChanges() throws Exception {
    Path file = Files.writeString(folder.resolve("password"), "from the first file\r\n");
    String yaml = "auth: {admin_password_file: " + file + "}";
    write(yaml);
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(login(agent, "admin", "from the first file")).contains("csrf");
      assertThat(doctor(agent)).doesNotContain("config-first-password");
      Path chosen = Files.writeString(folder.resolve("chosen"), "chosen by the owner");
      agent.run("user", "passwd", "admin", "--password-file", chosen.toString());
    }
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(login(agent, "admin", "chosen by the owner")).contains("csrf");
      Files.writeString(file, "from the second file");
      reload(agent, yaml);
      assertThat(status(agent, "/v1/members")).isEqualTo("401");
      assertThat(login(agent, "admin", "from the second file")).contains("csrf");
      Files.writeString(file, "short");
      assertThat(agent.run("reload").output())
          .contains("90.yaml:1:", "auth.admin_password_file", "rights remain")
          .doesNotContain("\ufffd");
    }
  }

  @Test
  void endsTheRoleOfAnLdapGroupThatIsRemoved() throws Exception {
    InMemoryDirectoryServerConfig server = new InMemoryDirectoryServerConfig("dc=x");
    server.setListenerConfigs(
        InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
    try (InMemoryDirectoryServer ldap = new InMemoryDirectoryServer(server)) {
      ldap.add("dn: dc=x", "objectClass: domain", "dc: x");
      ldap.add(
          "dn: uid=pau,dc=x",
          "objectClass: inetOrgPerson",
          "uid: pau",
          "cn: Pau",
          "sn: Pau",
          "userPassword: only for pau");
      ldap.add(
          "dn: cn=board,dc=x", "objectClass: groupOfNames", "cn: board", "member: uid=pau,dc=x");
      ldap.startListening();
      String viewers =
          "auth: {ldap: {servers: 'ldap://127.0.0.1:%d', allow_plain: true, base: dc=x, group_base: dc=x}, roles: {viewer: ['*']}}\n"
              .formatted(ldap.getListenPort());
      write("auth: {roles: {admin: ['cn=board,dc=x']}}");
      try (RunningAgent agent = RunningAgent.start(folder, "", viewers)) {
        assertThat(login(agent, "pau", "only for pau")).contains("admin");
        assertThat(status(agent, "/v1/config")).isEqualTo("200");

        String token =
            "curl -s -o /dev/null -w '%%{http_code}' -H 'Authorization: Bearer %s' %s/v1/config"
                .formatted(token(agent, login(agent, "pau", "only for pau")), agent.url());
        assertThat(new Bash(folder).said(token)).contains("200");

        write("api: {tls: {certificate: /absent, key: /absent}}");
        RunningAgent.Result blocked = agent.run("reload");
        assertThat(blocked.exit()).isEqualTo(1);
        assertThat(blocked.output())
            .contains("/absent does not exist", "rights remain: auth.roles.admin");

        assertThat(reload(agent, "")).contains("has restarted");
        assertThat(status(agent, "/v1/config")).isIn("401", "403");
        assertThat(new Bash(folder).said(token)).contains("403");
        assertThat(login(agent, "pau", "only for pau")).contains("viewer");
      }
    }
  }

  @Test
  void keepsItsNameOnceANeighbourHasKnownIt() throws Exception {
    int port = Ports.free();
    RunningAgent.embedded("debian", port, folder, "", "").close();
    try (RunningAgent attic = RunningAgent.embedded("attic", port, folder, "", "");
        RunningAgent roof =
            RunningAgent.embedded(
                "roof", Ports.free(), Files.createDirectory(folder.resolve("roof")), "", "")) {
      assertThat(roof.run("join", "127.0.0.1:" + port).exit()).isZero();
      write("node: {name: loft}");
      await()
          .atMost(SOON)
          .until(() -> doctor(attic).contains("known as attic to others, such as roof"));
    }
    write("");
    RunningAgent.embedded("attic", port, folder, "", "").close();
    assertThatThrownBy(() -> RunningAgent.embedded("loft", port, folder, "", ""))
        .hasMessageContaining("known as attic to others");
  }

  @Test
  void reloadsAfterItsStartIfSighupCameDuringIt() throws Exception {
    RunningAgent.embedded(folder).close();
    Files.delete(folder.resolve("state/agent.lock"));
    Path log = folder.resolve("log");
    // Under nohup the agent would inherit that the signal is ignored.
    Process agent =
        new ProcessBuilder(
                "env",
                "--default-signal=HUP",
                "target/cloudy/bin/cloudy",
                "agent",
                "--config",
                folder + "/cloudy.yaml")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      await().atMost(SOON).until(() -> Files.exists(folder.resolve("state/agent.lock")));
      new Bash(folder).said("kill -HUP " + agent.pid());
      await()
          .atMost(SOON)
          .until(() -> !agent.isAlive() || Files.readString(log).contains("Reloaded"));
      assertThat(agent.isAlive()).as(Files.readString(log)).isTrue();
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }

  private String post(String path, String json) throws Exception {
    return new Bash(folder)
        .said(
            "curl -s --unix-socket sock --json '%s' http://localhost/v1/%s".formatted(json, path));
  }

  @Test
  void refusesARenameOrAJoinAfterWhichItWouldNotStart() throws Exception {
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      write("api: {tls: {certificate: /absent, key: /absent}}");

      assertThat(post("agent/rename", "{\"name\": \"loft\"}")).contains("/absent does not exist");
      assertThat(post("agent/join", "{\"invitation\": \"x\"}")).contains("/absent does not exist");
      assertThat(agent.folder().resolve("conf.d/50-node.yaml")).doesNotExist();
    }
  }

  @Test
  void forgetsFormerNeighboursAtARenameButNotAtAFailedJoin() throws Exception {
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      Path knownTo = Files.writeString(agent.folder().resolve("state/identity/known-to"), "roof");
      Files.writeString(
          Files.createDirectories(folder.resolve("conf.d")).resolve("10.yaml"),
          "node: {name: loft}");

      assertThat(post("agent/join", "{\"invitation\": \"x\"}")).contains("urn:cloudy:problem");
      assertThat(knownTo).hasContent("roof");

      assertThat(post("agent/rename", "{\"name\": \"loft\"}")).doesNotContain("urn:cloudy:problem");
      assertThat(knownTo).isEmptyFile();
    }
  }

  @Test
  void theDoctorNamesSeveralMistakesInOneLine() throws IOException {
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      write("{log: {level: loud}, gossip: {profile: fast}}");

      assertThat(doctor(agent))
          .contains("log.level", "gossip.profile")
          .doesNotContain("\\n", "\ufffd");
    }
  }

  @Test
  void asksForAReloadAfterAServiceOrAModuleIsRemoved() throws IOException {
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      reload(
          agent,
          "{announcements: {wiki: {type: web, port: 9, check: {kind: none}}}, services: {squid: {enabled: false}}}");
      write("");
      assertThat(doctor(agent))
          .contains("config-reload-needed", "announcements.wiki", "services.squid");

      reload(agent, "");
      assertThat(doctor(agent)).doesNotContain("-needed");
    }
  }

  @Test
  void reportsAnAdminsPasswordThatItCouldNotSet() throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "from the first file");
    String failure = "auth.admin_password_file cannot be used";
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      agent.run("user", "add", "maria", "--role", "admin", "--password-file", file.toString());
      RunningAgent.Result removed = agent.run("user", "remove", "admin");
      assertThat(removed.exit()).as(removed.output()).isZero();

      assertThat(reload(agent, "auth: {admin_password_file: " + file + "}")).contains(failure);
    }
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      assertThat(doctor(agent)).contains("config-not-served", failure);

      reload(agent, "");
      assertThat(doctor(agent)).doesNotContain(failure);
    }
  }
}
