package community.cloudy.services.spi.workload;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.Workload;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OpenConnectionsTest {
  @TempDir private Path folder;
  private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
  private final Map<String, Long> withdrawals = new HashMap<>();
  private final List<String> calls = new ArrayList<>();
  private final Workload proxy =
      (Workload)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Workload.class},
              (self, method, arguments) -> calls.add(method.getName()));

  OpenConnectionsTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
  }

  private OpenConnections open() {
    People people =
        new People() {
          @Override
          public Login login(String name, String password, String from) {
            return new Refused();
          }

          @Override
          public long withdrawals(String login) {
            return withdrawals.getOrDefault(login, 0L);
          }
        };
    return new OpenConnections(people, InstantSource.system(), folder.resolve("connections"));
  }

  private void enforce(OpenConnections all, String closedSite) {
    all.enforce(
        proxy, port -> port == server.getLocalPort(), (login, site) -> !site.equals(closedSite));
  }

  @Test
  void restartsOnceAndOnlyForSomebodyWhoIsStillConnected() {
    OpenConnections all = open();
    all.admit("127.0.0.1", client.getLocalPort(), "maria", "chat", Duration.ZERO);
    all.admit("127.0.0.1", 1, "joan", "chat", Duration.ZERO);
    withdrawals.put("joan", 1L);
    enforce(all, "none");
    assertThat(calls).isEmpty();

    withdrawals.put("maria", 1L);
    enforce(all, "none");
    enforce(all, "none");
    assertThat(calls).containsExactly("restart");
  }

  @Test
  void aNewLoginFromTheSameAddressDoesNotSaveEarlierConnections() {
    OpenConnections all = open();
    all.admit("127.0.0.1", 0, "maria", "", Duration.ofMinutes(1));
    withdrawals.put("maria", 1L);
    all.admit("127.0.0.1", 0, "maria", "", Duration.ofMinutes(1));
    enforce(all, "none");
    assertThat(calls).containsExactly("restart");
  }

  @Test
  void aNewLoginCountsOnceNoEarlierConnectionIsLeft() {
    OpenConnections all = open();
    all.admit("127.0.0.1", 0, "maria", "", Duration.ofMinutes(1));
    withdrawals.put("maria", 1L);
    all.admit("127.0.0.1", 0, "maria", "", Duration.ofMinutes(1));
    all.enforce(proxy, port -> false, (login, site) -> true);
    enforce(all, "none");
    assertThat(calls).isEmpty();
  }

  @Test
  void theNextAgentKnowsTheConnectionsAndAppliesANewRule() {
    OpenConnections first = open();
    first.admit("127.0.0.1", client.getLocalPort(), "maria puig", "chat ", Duration.ZERO);
    first.handOver();

    OpenConnections next = open();
    assertThat(folder).isEmptyDirectory();
    enforce(next, "none");
    assertThat(calls).isEmpty();
    enforce(next, "chat ");
    assertThat(calls).containsExactly("restart");
  }
}
