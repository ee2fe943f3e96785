package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a single container. */
@Command(
    name = "run",
    description = "Runs a container under this node's policy, pulling the image if needed.")
final class RunCommand implements Runnable {
  private final Cloudy cloudy;

  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description = "The container's name.")
  private String name = "";

  @Option(
      names = {"-p", "--publish"},
      paramLabel = "PORT:PORT",
      description = "Publishes a port as host:container, such as 8080:80. May be repeated.")
  private List<String> ports = new ArrayList<>();

  @Option(
      names = {"-v", "--volume"},
      paramLabel = "VOLUME:PATH",
      description = "A volume, whose name begins with NAME_, and its mount path. May be repeated.")
  private List<String> volumes = new ArrayList<>();

  @Option(
      names = {"-e", "--env"},
      paramLabel = "KEY=VALUE",
      description = "Sets an environment variable. May be repeated.")
  private Map<String, String> environment = new LinkedHashMap<>();

  @Option(names = "--label", paramLabel = "KEY=VALUE", description = "May be repeated.")
  private Map<String, String> labels = new LinkedHashMap<>();

  @Option(names = "--network", paramLabel = "NETWORK", description = "The network to connect to.")
  private Optional<String> network = Optional.empty();

  @Option(
      names = "--restart",
      paramLabel = "POLICY",
      description = "The restart policy: no, on-failure, unless-stopped or always.")
  private Optional<String> restart = Optional.empty();

  @Option(names = "--memory-mb", paramLabel = "MB", description = "The memory limit.")
  private Optional<Integer> memory = Optional.empty();

  @Option(names = "--cap-add", paramLabel = "CAP", description = "Adds a Linux capability.")
  private List<String> capabilities = new ArrayList<>();

  @Option(names = "--device", paramLabel = "PATH", description = "Adds a host device.")
  private List<String> devices = new ArrayList<>();

  @Option(names = "--force", description = "Pulls the image even if the disk is nearly full.")
  private boolean force;

  @Option(names = "--privileged", description = "Gives it full access to the machine.")
  private boolean privileged;

  @Parameters(index = "0", paramLabel = "IMAGE", description = "The image to run.")
  private String image = "";

  @Parameters(
      index = "1..*",
      paramLabel = "ARGUMENT",
      description = "The command and its arguments.")
  private List<String> command = new ArrayList<>();

  @Option(
      names = {"-d", "--detach"},
      description = "Accepted for Docker compatibility; containers always run in the background.")
  void detach(boolean wanted) {
    // Fingers type it.
  }

  RunCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ObjectNode body = Json.object().put("name", name).put("image", image);
    if (force) {
      body.put("force", true);
    }
    put(body, "command", command);
    put(body, "ports", ports);
    put(body, "volumes", volumes);
    put(body, "cap_add", capabilities);
    put(body, "devices", devices);
    put(body, "environment", environment);
    put(body, "labels", labels);
    network.ifPresent(text -> body.put("network", text));
    restart.ifPresent(text -> body.put("restart", text));
    memory.ifPresent(megabytes -> body.put("memory_mb", megabytes));
    if (privileged) {
      body.put("privileged", true);
    }
    JsonNode job = new FollowedJob(cloudy).await(cloudy.client().post("/v1/containers", body));
    cloudy.print(job, job.path("result").path("id").asText());
  }

  private static void put(ObjectNode body, String key, List<String> values) {
    if (!values.isEmpty()) {
      ArrayNode list = body.putArray(key);
      values.forEach(list::add);
    }
  }

  private static void put(ObjectNode body, String key, Map<String, String> values) {
    if (!values.isEmpty()) {
      ObjectNode object = body.putObject(key);
      values.forEach(object::put);
    }
  }
}
