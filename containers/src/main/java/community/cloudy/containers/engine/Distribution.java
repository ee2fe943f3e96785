package community.cloudy.containers.engine;

import com.github.dockerjava.transport.DockerHttpClient;
import community.cloudy.base.Mappers;
import community.cloudy.containers.registry.RemoteRepository;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the engine has learnt of an image from its registry, without downloading it.
 *
 * @param architectures those that it is built for; none if that is not known
 */
record Distribution(Availability availability, List<String> architectures) {
  static final Distribution UNKNOWN = new Distribution(Availability.UNKNOWN, List.of());

  private static final int MAX_BYTES = 1 << 20;
  private static final Map<String, String> ALSO_RUNS = Map.of("amd64", "386", "arm64", "arm");
  private static final Pattern REFUSAL =
      Pattern.compile("(?i)(manifest|name) unknown|not found|denied|unauthorized|no basic auth");

  static Distribution ask(DockerHttpClient http, ImageReference image) {
    DockerHttpClient.Request request =
        DockerHttpClient.Request.builder()
            .method(DockerHttpClient.Request.Method.GET)
            .path("/distribution/" + image.address() + "/json")
            .build();
    try (DockerHttpClient.Response answer = http.execute(request)) {
      String said = new String(answer.getBody().readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
      if (answer.getStatusCode() == 200) {
        return new Distribution(Availability.AVAILABLE, architectures(said));
      }
      // Engines pass most refusals on with the status 500.
      return REFUSAL.matcher(said).find()
          ? new Distribution(Availability.REFUSED, List.of())
          : UNKNOWN;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  private static List<String> architectures(String answer) throws IOException {
    return Mappers.STRICT
        .readTree(answer)
        .path("Platforms")
        .valueStream()
        .map(it -> it.path("architecture").asText())
        .filter(Distribution::isArchitecture)
        .distinct()
        .toList();
  }

  /**
   * Reads the architecture of a single manifest in OCI's format, which the engine does not tell.
   */
  Distribution withArchitecture(ImageReference image) {
    if (availability != Availability.AVAILABLE || !architectures.isEmpty()) {
      return this;
    }
    return new Distribution(
        availability,
        Manifests.ask(image, RemoteRepository::architecture).stream()
            .flatMap(Optional::stream)
            .filter(Distribution::isArchitecture)
            .toList());
  }

  /** Attestations are listed as images for the architecture "unknown". */
  private static boolean isArchitecture(String name) {
    return name.matches("(?!unknown)[a-z0-9]{1,16}");
  }

  /** Tells whether a machine of that architecture cannot run it. */
  boolean isForeign(Supplier<String> machine) {
    if (architectures.isEmpty()) {
      return false;
    }
    String own = machine.get();
    return !architectures.contains(own)
        && !architectures.contains(ALSO_RUNS.getOrDefault(own, own))
        && !hasEmulator();
  }

  private static boolean hasEmulator() {
    return Stream.ofNullable(new File("/proc/sys/fs/binfmt_misc").list())
        .flatMap(Stream::of)
        .anyMatch(it -> it.startsWith("qemu-") || it.equals("rosetta"));
  }
}
