package community.cloudy.services.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.engine.ImageSource.Near;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.images.Village.Node;
import community.cloudy.services.images.store.Digest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImagesTest {
  private static final String LAYER = "bread, oil and tomato ".repeat(20_000);

  @TempDir private Path folder;
  private Village village;
  private Shelf shelf;

  @BeforeEach
  void build() throws IOException {
    village = new Village(folder);
    shelf = village.shelf();
  }

  @AfterEach
  void close() {
    village.close();
  }

  @Test
  void eachLayerComesFromTheRegistryOnceHoweverManyAskAtOnce() throws Exception {
    List<Node> nodes = new ArrayList<>();
    for (String name : List.of("attic", "barn", "cellar", "dairy", "engine-house")) {
      nodes.add(village.add(name));
    }
    List<Digest> layers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      layers.add(shelf.put(i + LAYER));
    }
    CyclicBarrier start = new CyclicBarrier(nodes.size() * layers.size());
    ExecutorService engines = Executors.newFixedThreadPool(nodes.size() * layers.size());
    List<CompletableFuture<String>> got = new ArrayList<>();
    for (Node node : nodes) {
      for (Digest layer : layers) {
        got.add(
            CompletableFuture.supplyAsync(
                () -> {
                  try {
                    start.await();
                    return node.get(shelf, layer);
                  } catch (Exception e) {
                    throw new IllegalStateException(e);
                  }
                },
                engines));
      }
    }

    assertThat(got).allSatisfy(content -> assertThat(content.get()).endsWith(LAYER));

    engines.shutdown();
    assertThat(layers)
        .allSatisfy(layer -> assertThat(shelf.sent(layer)).isEqualTo(1 + LAYER.length()));
  }

  @Test
  void whatANodeHasTheNextOneGetsWithoutTheRegistry() throws IOException {
    Node attic = village.add("attic");
    Node barn = village.add("barn");
    Digest layer = shelf.put(LAYER);
    assertThat(attic.get(shelf, layer)).isEqualTo(LAYER);
    shelf.close();

    assertThat(barn.get(shelf, layer)).isEqualTo(LAYER);

    assertThat(barn.taken()).isEqualTo(LAYER.length());
    assertThat(attic.images().ledger().now().given())
        .containsEntry("neighbour", (long) LAYER.length());
    assertThat(attic.context().noted()).containsExactly("gave BYTES neighbour " + LAYER.length());
    assertThat(barn.context().noted()).containsExactly("got BYTES attic " + LAYER.length());
  }

  @Test
  void goesOnWhereTheRegistryWasCutOff() throws IOException {
    Node attic = village.add("attic");
    Digest layer = shelf.put(LAYER);
    shelf.cutOnce(100_000);

    assertThat(attic.get(shelf, layer)).isEqualTo(LAYER);

    assertThat(shelf.sent(layer)).isEqualTo(LAYER.length());
  }

  @Test
  void whoSendsSomethingElseIsFoundOutAndLeft() throws IOException {
    Node attic = village.add("attic");
    Digest layer = shelf.put(LAYER);
    try (Liar liar = new Liar(LAYER.replace("oil", "tar"))) {
      village.addStranger("liar", liar.port());

      assertThat(attic.get(shelf, layer)).isEqualTo(LAYER);

      assertThat(liar.asked()).isPositive();
      assertThat(attic.images().neighbours().left())
          .containsEntry("liar", "it sent something else than " + layer);
      int asked = liar.asked();
      assertThat(attic.get(shelf, shelf.put("more" + LAYER))).isEqualTo("more" + LAYER);
      assertThat(liar.asked()).isEqualTo(asked);
    }
  }

  @Test
  void aTagMeansWhatNeighboursSayOnlyWhileItsRegistryIsSilent() throws IOException {
    Node attic = village.add("attic");
    Node barn = village.add("barn");
    Digest first = shelf.put("{\"layers\":[]}");
    shelf.tag("1", first);
    ImageReference image = ImageReference.parse(shelf.host() + "/garden/site:1");
    Near asked = near(attic, image).orElseThrow();
    assertThat(asked.registryAnswers()).isTrue();
    assertThat(asked.name().digest()).contains(first.text());
    shelf.close();

    Near told = near(barn, image).orElseThrow();

    assertThat(told.registryAnswers()).isFalse();
    assertThat(told.name())
        .isEqualTo(
            ImageReference.parse(
                "127.0.0.1:%d/%s/garden/site@%s"
                    .formatted(barn.enginePort(), shelf.host().replace(':', '_'), first)));
    assertThat(told.word()).contains("does not answer", "as attic know", first.text());
    assertThat(near(attic, image).orElseThrow().word()).endsWith("as it was last");
  }

  private static Optional<Near> near(Node node, ImageReference image) {
    return node.context().images().find(image);
  }

  @Test
  void othersGetNothingFromRegistriesThatAreNotNamed() throws IOException {
    Node attic = village.add("attic");
    Digest layer = shelf.put(LAYER);
    String path = "/v2/registry.example.org/garden/site/blobs/" + layer + "?fetch";

    assertThat(Village.ask(attic.peerPort().port(), path).getResponseCode()).isEqualTo(404);
    assertThat(near(attic, ImageReference.parse("registry.example.org/garden/site"))).isEmpty();
  }

  @Test
  void imagesAreGivenOnlyAtThePeerPort() throws IOException {
    Node attic = village.add("attic");
    Digest layer = shelf.put(LAYER);
    assertThat(attic.get(shelf, layer)).isEqualTo(LAYER);
    String path = Village.path(shelf, "blobs", layer.text());
    HttpURLConnection known = Village.ask(attic.peerPort().port(), path);
    assertThat(known.getResponseCode()).isEqualTo(200);
    known.disconnect();

    assertThat(Village.ask(attic.port(), path).getResponseCode()).isEqualTo(404);
  }

  @Test
  void aNodeThatHasGivenItsMonthGivesNoMore() throws IOException {
    Node attic = village.add("attic", JsonNodeFactory.instance.objectNode().put("monthly", "100k"));
    Node barn = village.add("barn");
    Digest layer = shelf.put(LAYER);
    Digest other = shelf.put("other" + LAYER);
    attic.get(shelf, layer);
    attic.get(shelf, other);
    assertThat(barn.get(shelf, layer)).isEqualTo(LAYER);
    assertThat(shelf.sent(layer)).isEqualTo(LAYER.length());

    assertThat(barn.get(shelf, other)).endsWith(LAYER);

    assertThat(shelf.sent(other)).isEqualTo(2L * (5 + LAYER.length()));
  }

  @Test
  void whoTriesTlsIsToldThatThereIsNone() throws IOException {
    Node attic = village.add("attic");
    try (Socket engine = new Socket(InetAddress.getLoopbackAddress(), attic.enginePort())) {
      engine.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});

      assertThat(engine.getInputStream().readNBytes(5)).asString().isEqualTo("HTTP/");
    }
  }

  @Test
  void aManifestLargerThanAnyIsNotTaken() throws IOException {
    Node attic = village.add("attic");
    Digest manifest = shelf.put("{\"layers\":[]}");
    try (Liar liar = new Liar("x".repeat(5 << 20))) {
      village.addStranger("liar", liar.port());

      String path = Village.path(shelf, "manifests", manifest.text());
      assertThat(Village.ask(attic.enginePort(), path).getResponseCode()).isEqualTo(200);

      assertThat(attic.taken()).isZero();
    }
  }

  @Test
  void aMirrorThatDoesNotAnswerIsNotOk() throws IOException {
    Images images = village.add("attic").images();
    await().until(() -> images.status().health().state() == Health.State.OK);
    images.close();
    await()
        .until(
            () -> {
              images.probe();
              return images.status().health().state() != Health.State.OK;
            });
  }
}
