package community.cloudy.agent.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldif.LDIFReader;
import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.LdapStep;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The settings of {@code docs/directories.md}, each with a tree of that directory's shape. */
final class DirectoriesTest {
  private static final Pattern SECTION = Pattern.compile("(?s)\n## ([^\n]+)\n\n```yaml\n(.*?)```");
  private static final Secret PASSWORD = Secret.of("ana-ana-ana-1");

  @TempDir private Path folder;

  private static Stream<MatchResult> sections() throws IOException {
    String page = Files.readString(Path.of("../docs/directories.md"));
    List<MatchResult> found = SECTION.matcher(page).results().toList();
    assertThat(found).hasSize(page.split("\n## ", -1).length - 1);
    return found.stream();
  }

  private static InMemoryDirectoryServer serve(String name) throws Exception {
    Path tree =
        Path.of(
            "src/test/resources/directories",
            name.toLowerCase(Locale.ROOT).replace(' ', '-') + ".ldif");
    String root = Files.readAllLines(tree).get(0).replace("dn: ", "");
    var config = new InMemoryDirectoryServerConfig(root);
    config.setSchema(null);
    config.setListenerConfigs(
        new InMemoryListenerConfig("ldap", InetAddress.getLoopbackAddress(), 0, null, null, null));
    var server = new InMemoryDirectoryServer(config);
    server.importFromLDIF(true, new LDIFReader(tree.toFile()));
    server.startListening();
    return server;
  }

  private AuthConfig config(String yaml, int port) throws IOException {
    Path password = Files.writeString(folder.resolve("password"), "searching-account\n");
    String here =
        yaml.replaceAll("(?m)^ *(allow_plain|ca_file):.*\n", "")
            .replaceAll("servers: .*", "servers: ['ldap://127.0.0.1:" + port + "']")
            .replaceAll("bind_password_file: .*", "bind_password_file: " + password)
            .replaceFirst("ldap:\n", "ldap:\n    allow_plain: true\n");
    Path file = Files.writeString(folder.resolve("cloudy.yaml"), here);
    return new ConfigFiles(Optional.of(file), List.of()).load().auth();
  }

  @ParameterizedTest
  @MethodSource("sections")
  void letsPeopleInWithTheirRole(MatchResult section) throws Exception {
    InMemoryDirectoryServer server = serve(section.group(1));
    AuthConfig config = config(section.group(2), server.getListenPort());
    try (People people = QuickPeople.open(config, folder.resolve("auth"), InstantSource.system())) {
      for (Optional<Secret> password : List.of(Optional.of(PASSWORD), Optional.<Secret>empty())) {
        assertThat(people.directory().orElseThrow().test("ana", password))
            .allMatch(LdapStep::ok)
            .anyMatch(step -> step.kind() == LdapStep.Kind.ROLE);
      }
      assertThat(people.login().identify("ana", PASSWORD, Optional.empty()))
          .isInstanceOf(LoginResult.Accepted.class);
      assertThat(
              people.login().attempt("ana", PASSWORD, Optional.empty())
                      instanceof LoginResult.Accepted in
                  ? in.person().role().word()
                  : "none")
          .isEqualTo(section.group(2).contains("admin:") ? "admin" : "none");
      assertThat(people.login().attempt("ana", Secret.of("wrong"), Optional.empty()))
          .isInstanceOf(LoginResult.Rejected.class);
    } finally {
      server.shutDown(true);
    }
  }
}
