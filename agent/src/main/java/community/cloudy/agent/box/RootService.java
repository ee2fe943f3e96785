package community.cloudy.agent.box;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The client of {@code cloudy-box.socket}, which does a fixed list of actions as root. Its source
 * is in {@code packaging/deb}.
 *
 * @param root where the machine's files are
 */
public record RootService(Path root) {
  private static final int MAX_ANSWER = 256 * 1024;
  private static final String UNMOUNTED = "cloudy-unmounted-";

  /** Returns this machine's. */
  public static RootService here() {
    return new RootService(Path.of("/"));
  }

  private Path socket() {
    return root.resolve("run/cloudy-box.sock");
  }

  /** Tells whether root has turned it on for this user. */
  public boolean isOn() {
    return Files.isWritable(socket());
  }

  /** Tells whether it has given the agent Docker. */
  public boolean hasGrantedDocker() {
    return Files.exists(root.resolve("var/lib/cloudy-box/docker-granted"));
  }

  /** Tells whether an installed update waits for a reboot. */
  public boolean needsReboot() {
    return Files.exists(root.resolve("run/reboot-required"));
  }

  /** Tells whether an update of Cloudy or Java has left this agent running. */
  boolean needsAgentRestart() {
    return pidIn("run/cloudy-agent-outdated")
        .filter(String.valueOf(ProcessHandle.current().pid())::equals)
        .isPresent();
  }

  /** Tells whether the Docker that runs is older than the one that is installed. */
  boolean needsDockerRestart() {
    Optional<String> outdated = pidIn("run/cloudy-docker-outdated");
    return outdated.isPresent() && outdated.equals(pidIn("run/docker.pid"));
  }

  private Optional<String> pidIn(String file) {
    try {
      byte[] content = SafeFile.read(root.resolve(file), MAX_ANSWER);
      return Optional.of(new String(content, StandardCharsets.US_ASCII).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the disks that are plugged in and did not mount, by device: a name, then the cause. */
  SortedMap<String, List<String>> unmounted() {
    return notes(UNMOUNTED);
  }

  /** Returns, by device, the place of the disk whose UUID it has too. */
  SortedMap<String, List<String>> cloned() {
    return notes("cloudy-cloned-");
  }

  private SortedMap<String, List<String>> notes(String prefix) {
    SortedMap<String, List<String>> all = new TreeMap<>();
    try (DirectoryStream<Path> notes =
        Files.newDirectoryStream(root.resolve("run"), prefix + "*")) {
      for (Path note : notes) {
        String text = new String(SafeFile.read(note, MAX_ANSWER), StandardCharsets.UTF_8);
        all.put(
            String.valueOf(note.getFileName()).substring(prefix.length()), text.lines().toList());
      }
    } catch (IOException e) {
      // It was unplugged just now.
    }
    return all;
  }

  /** Throws {@link ServiceException} unless it is on. */
  public void require() {
    if (!isOn()) {
      throw new ServiceException(Code.CONFLICT, Message.of("box-care-off"));
    }
  }

  /**
   * Sends a request and waits for its answer. An interrupt ends the wait, but not the action.
   *
   * @throws ServiceException if it is refused or fails
   */
  public JsonNode ask(ObjectNode request) {
    require();
    return ask(socket(), request);
  }

  /**
   * Tells whether the package's socket for private apps' networks is there; it needs no box care.
   */
  boolean hasFirewall() {
    return Files.isWritable(firewall());
  }

  private Path firewall() {
    return root.resolve("run/cloudy-firewall.sock");
  }

  /** Sends a request to that socket, as {@link #ask(ObjectNode)} does. */
  JsonNode askFirewall(ObjectNode request) {
    if (!hasFirewall()) {
      throw new ServiceException(Code.CONFLICT, Message.of("firewall-service-missing"));
    } else if (!Files.exists(root.resolve("usr/bin/python3"))) {
      throw new ServiceException(Code.CONFLICT, Message.of("firewall-needs-python"));
    }
    return ask(firewall(), request);
  }

  private static JsonNode ask(Path socket, ObjectNode request) {
    JsonNode answer;
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      channel.write(StandardCharsets.UTF_8.encode(Json.text(request) + "\n"));
      answer = Json.read(Channels.newInputStream(channel).readNBytes(MAX_ANSWER));
    } catch (IOException | IllegalArgumentException e) {
      throw new ServiceException(Code.FAILED, Message.of("box-no-answer"), e);
    }
    if (!answer.isObject()) {
      throw new ServiceException(Code.FAILED, Message.of("box-no-answer"));
    }
    if (answer.has("error")) {
      throw new ServiceException(Code.CONFLICT, refusal(answer));
    }
    return answer;
  }

  /** Returns why the last action failed after it was answered, if it did. */
  public Optional<String> failure() {
    return Optional.ofNullable(state("failure").path("detail").textValue()).map(Printable::of);
  }

  /** Returns one of its state files, without starting it; empty if there is none yet. */
  JsonNode state(String name) {
    Path file = root.resolve("var/lib/cloudy-box").resolve(name + ".json");
    try {
      return Files.exists(file) ? Json.read(SafeFile.read(file, MAX_ANSWER)) : Json.object();
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("not-read", file, e), e);
    }
  }

  static Message refusal(JsonNode answer) {
    String detail = Printable.of(answer.path("detail").asText());
    return switch (answer.path("error").asText()) {
      case "address-taken" -> Message.of("box-address-taken", detail);
      case "bad-request" -> Message.of("box-bad-request", detail);
      case "caller" -> Message.of("box-not-the-agent");
      case "disk-busy" -> Message.of("box-disk-busy", detail);
      case "disk-in-use" -> Message.of("box-disk-in-use", detail);
      case "image-store" -> Message.of("box-image-store");
      case "interrupted" -> Message.of("box-interrupted", detail);
      case "newest" -> Message.of("box-newest");
      case "no-dhcp" -> Message.of("box-no-dhcp");
      case "tenant-disk-in-use" -> Message.of("box-tenant-disk-in-use", detail);
      case "no-limits" -> Message.of("box-no-limits", detail);
      case "no-space" -> Message.of("box-no-space", detail);
      case "no-repository" -> Message.of("box-no-repository");
      case "no-zone" -> Message.of("box-no-zone", detail);
      case "not-fixed" -> Message.of("box-not-fixed");
      case "other-disk" -> Message.of("box-other-disk", detail);
      case "other-network" -> Message.of("box-other-network", detail);
      case "podman" -> Message.of("engine-is-podman");
      case "repository-key" -> Message.of("box-repository-key");
      case "set-up" -> Message.of("box-set-up");
      case "snap" -> Message.of("engine-is-snap");
      case "storage-driver" -> Message.of("box-storage-driver", detail);
      case "undeclared" -> Message.of("box-undeclared", detail);
      case "would-remove" -> Message.of("box-would-remove", detail);
      default -> Message.of("box-failed", detail);
    };
  }
}
