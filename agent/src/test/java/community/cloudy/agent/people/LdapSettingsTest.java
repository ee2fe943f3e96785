package community.cloudy.agent.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is restarted with other settings. Maria is in the group {@code friends}; Joan is not. */
final class LdapSettingsTest {
  private static final String FRIENDS = "['cn=friends,o=valley']";

  @TempDir private Path folder;
  private InMemoryDirectoryServer ldap;
  private AccountsRig node;

  @BeforeEach
  void start() throws Exception {
    var config = new InMemoryDirectoryServerConfig("o=valley");
    config.setListenerConfigs(
        new InMemoryListenerConfig("ldap", InetAddress.getLoopbackAddress(), 0, null, null, null));
    config.addAdditionalBindCredentials("cn=node", "node");
    Files.writeString(folder.resolve("password"), "node");
    ldap = new InMemoryDirectoryServer(config);
    ldap.add("dn: o=valley", "objectClass: organization", "o: valley");
    ldap.add(
        "dn: cn=friends,o=valley",
        "objectClass: groupOfNames",
        "cn: friends",
        "member: uid=maria,o=valley");
    addEntry("maria");
    addEntry("joan");
    ldap.startListening();
    node = new AccountsRig(folder, settings("", ""));
  }

  @AfterEach
  void stop() {
    node.close();
    ldap.close();
  }

  private void addEntry(String uid) throws Exception {
    ldap.add(
        "dn: uid=" + uid + ",o=valley",
        "objectClass: inetOrgPerson",
        "uid: " + uid,
        "cn: A",
        "sn: A",
        "userPassword: " + AccountsRig.PASSWORD.revealText());
  }

  private String settings(String more, String roles) {
    return "ldap: {servers: ['ldap://127.0.0.1:%d'], allow_plain: true, base: o=valley, bind_dn: cn=node, bind_password_file: %s%s}, roles: {%s}"
        .formatted(ldap.getListenPort(), folder.resolve("password"), more, roles);
  }

  private void restart(String settings) throws Exception {
    node.close();
    node = new AccountsRig(folder, settings);
    node.accounts.recheck();
  }

  private boolean isTenant(String login) {
    return node.accounts.isTenant(node.accounts.names().owner(login).orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"guest", "viewer"})
  void theTenantsGroupAddsARightToTheRole(String role) throws Exception {
    restart(settings("", role + ": ['*'], tenant: " + FRIENDS));

    assertThat(node.equip("maria").person().role().word()).isEqualTo(role);
    assertThat(node.visitor("joan").groups()).contains(role).doesNotContain("tenant");
    assertThat(List.of("maria", "joan")).filteredOn(this::isTenant).containsExactly("maria");

    ldap.delete("cn=friends,o=valley");
    restart(settings("", role + ": ['*'], tenant: " + FRIENDS));
    assertThat(isTenant("maria")).isFalse();
  }
}
