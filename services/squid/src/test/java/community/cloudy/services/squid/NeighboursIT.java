package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.squid.conf.FederationList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proxy among the community's others. */
final class NeighboursIT {
  @TempDir Path temporary;
  private final TestCatalogue catalogue = new TestCatalogue();

  @BeforeEach
  void needs() {
    SquidFixture.needsSquid();
  }

  @Test
  void followsTheCatalogueAndTheFederationWhileItRuns() throws IOException {
    int port = Ports.free();
    try (TestContext context = SquidFixture.context(temporary, catalogue)) {
      SquidInstance squid =
          new SquidModule().start(SquidFixture.settings(port, "{'parents':{'count':1}}"), context);
      catalogue.set(List.of(Announced.proxy("near", "10.255.255.4", Trust.PINNED, Map.of())));
      await().until(() -> "near 10.255.255.4:3128".equals(squid.status().facts().get("parents")));
      assertThat(conf(squid)).contains("cache_peer 10.255.255.4 parent 3128");

      squid.federate(Optional.of(FederationList.parse("7-out\n8-in\n")));
      assertThat(conf(squid)).contains("http_access deny !cloudy_own");
      assertThat(squid.status().services().get(0).offer().attributes()).isEmpty();
      JsonNode list = federation(squid, "GET", JsonNodeFactory.instance.objectNode());
      assertThat(federation(squid, "PUT", list)).isEqualTo(list);
      ObjectNode body = JsonNodeFactory.instance.objectNode();
      for (JsonNode text : List.of(body.textNode(""), body.textNode("\n"), body.arrayNode())) {
        assertThatThrownBy(() -> federation(squid, "PUT", body.set("text", text)))
            .isInstanceOf(ServiceException.class);
      }
      squid.close();

      SquidInstance next =
          new SquidModule().start(SquidFixture.settings(port, "{'parents':{'count':1}}"), context);
      assertThat(next.federation()).isPresent();
      assertThat(conf(next)).contains("cache_peer").contains("cloudy_own");
      next.stop();
    }
  }

  private static JsonNode federation(SquidInstance squid, String method, JsonNode body)
      throws IOException {
    Resource.Call call = new Resource.Call(Map.of(), Map.of(), body, "test");
    Resource<SquidInstance> resource =
        new SquidModule()
            .resources().stream()
                .filter(one -> one.path().equals("/federation") && one.method().equals(method))
                .findFirst()
                .orElseThrow();
    return new ObjectMapper().readTree(resource.endpoint().answer(squid, call).content());
  }

  @Test
  void onlyAttachesToASquidThatRunsByItself() throws IOException {
    int port = Ports.free();
    try (TestContext context = SquidFixture.context(temporary)) {
      SquidInstance ours = new SquidModule().start(SquidFixture.settings(port, "{}"), context);
      Path other = Files.createDirectory(temporary.resolve("other"));
      try (TestContext outside =
          new TestContext("attic", "squid", other, RunMode.EXTERNAL, catalogue)) {
        SquidInstance attached =
            new SquidModule().start(SquidFixture.settings(port, "{}"), outside);
        await().until(() -> attached.status().health().state() == Health.State.OK);
        attached.stop();
      }
      assertThat(Browser.of(port).get("http://10.1.2.3/")).isEqualTo(407);
      ours.stop();
    }
  }

  private static String conf(SquidInstance squid) throws IOException {
    return Files.readString(squid.files().inUse());
  }
}
