package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.gossip.discovery.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OtherNetworksTest {
  private static List<String> shown(List<Service> services) {
    return services.stream()
        .map(
            one ->
                one.node()
                    + " "
                    + one.offer().type()
                    + " "
                    + one.offer().name()
                    + " "
                    + one.offer().endpoints().get(0))
        .toList();
  }

  @Test
  void readsWhatAnArednRouterLists() throws IOException {
    String text =
        """
        {"api_version": "1.11", "node": "EA3XYZ-HILL",
         "hosts": [{"name": "EA3XYZ-PI", "ip": "10.54.8.9"}],
         "services": [
          {"name": "Chat of the valley", "protocol": "tcp", "link": "http:\\/\\/EA3XYZ-PI\\/chat"},
          {"name": "Camera <b>", "protocol": "tcp", "link": "https://EA3XYZ-CAM:8443/"},
          {"name": "A name alone", "protocol": "tcp", "link": ""},
          {"name": "Nowhere", "protocol": "tcp", "link": "http://EA3XYZ-PI:0/"}]}
        """;

    List<Service> found = OtherList.read(text, "http://localnode.local.mesh/x");

    assertThat(shown(found))
        .containsExactly(
            "EA3XYZ-CAM.local.mesh website Camera \ufffdb\ufffd https://EA3XYZ-CAM.local.mesh:8443/",
            "EA3XYZ-PI.local.mesh website Chat of the valley http://10.54.8.9:80/chat");
    assertThat(found.get(0).trust()).isEqualTo(Service.Trust.UNVERIFIED);
    assertThat(found.get(0).offer().attributes()).containsEntry("network", "AREDN");
  }

  @Test
  void readsTheServicesOfOlsr() throws IOException {
    String text =
        """
        ### this file is overwritten regularly by olsrd
        ### do not edit

        http://10.1.2.3:8080/wiki|tcp|Wiki of the hill\t\t#10.1.2.3
        ftp://store|tcp|Films # 2\t\t#my own service
        not a line of it
        """;

    assertThat(shown(OtherList.read(text, "/var/run/services_olsr")))
        .containsExactly(
            "10.1.2.3 website Wiki of the hill http://10.1.2.3:8080/wiki",
            "store.olsr ftp Films # 2 ftp://store.olsr:21");
  }

  @Test
  void refusesWhatIsNeither() {
    assertThatThrownBy(() -> OtherList.read("<html>Log in</html>", "x"))
        .hasMessageContaining("neither AREDN's sysinfo.json nor OLSR's");
    assertThatThrownBy(() -> OtherList.read("{\"node\": \"a\"}", "x"))
        .hasMessageContaining("services=1");
  }

  @Test
  void showsAFileOnceItIsThereAndKeepsItWhileItCannotBeRead(@TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("services_olsr");
    OtherNetworks others = new OtherNetworks(List.of(file.toString()));
    assertThat(others.each()).isEmpty();

    Files.writeString(file, "http://10.1.2.3/|tcp|Wiki\t\t#10.1.2.3\n");

    await().until(() -> others.each().findAny().isPresent());
    assertThat(others.one("10.1.2.3", "website-wiki")).isPresent();
  }

  @Test
  void asksARouterWhereItsListIsNow() throws IOException {
    byte[] list =
        """
        {"hosts": [], "services": [{"name": "Wiki", "link": "http://EA3XYZ-PI/wiki"}]}
        """
            .getBytes(StandardCharsets.UTF_8);
    HttpServer router =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    router.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isNew = exchange.getRequestURI().toString().equals("/new/list?services=1");
            exchange.getResponseHeaders().set("Location", "/new/list?services=1");
            exchange.sendResponseHeaders(isNew ? 200 : 307, isNew ? list.length : -1);
            exchange.getResponseBody().write(list, 0, isNew ? list.length : 0);
          }
        });
    router.start();
    try {
      String old = "http://127.0.0.1:" + router.getAddress().getPort() + "/old.json?services=1";
      OtherNetworks others = new OtherNetworks(List.of(old));

      await().until(() -> others.one("EA3XYZ-PI.local.mesh", "website-wiki").isPresent());
    } finally {
      router.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "search local.mesh,true",
    "search lan LOCAL.MESH. home,true",
    "domain local.mesh,true",
    ";search local.mesh,false",
    "search notlocal.mesh local.mesh.example,false"
  })
  void anArednRouterIsKnownByTheDomainThatItGives(String line, boolean is, @TempDir Path etc)
      throws IOException {
    Path resolver = Files.write(etc.resolve("resolv.conf"), List.of("nameserver 10.1.2.1", line));

    assertThat(OtherNetworks.isBehindAredn(resolver)).isEqualTo(is);
  }
}
