package community.cloudy.agent.box;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with the machine, on a box whose care is on. Reads only files. Thread-safe.
 *
 * @param data the node's state folder
 */
public record BoxIssues(RootService service, Path data) {
  private static final String ADDRESS = "box-address";

  /** Returns the issues; {@code address} is the one that the box has now. */
  public List<Issue> at(InetAddress address, Instant now) {
    List<Issue> all = new ArrayList<>();
    // The package mounts USB disks also without box care.
    service.unmounted().forEach((device, note) -> all.add(ofUnmounted(device, note, now)));
    service.cloned().forEach((device, note) -> all.add(ofCloned(device, note, now)));
    if (service.needsAgentRestart()) {
      all.add(
          Issue.warning("release", Message.of("box-agent-outdated"), now)
              .withFix(Message.of("box-agent-outdated-fix")));
    }
    if (!service.isOn()) {
      return all;
    }
    service.state("health").forEach(disk -> ofDisk(disk, now).ifPresent(all::add));
    if (service.needsReboot()) {
      all.add(
          Issue.warning("reboot", Message.of("box-reboot-needed"), now)
              .withFix(Message.of("box-reboot-fix")));
    } else if (service.needsDockerRestart()) {
      all.add(
          Issue.warning("reboot", Message.of("box-docker-outdated"), now)
              .withFix(Message.of("box-docker-outdated-fix")));
    }
    JsonNode failure = service.state("failure");
    if (!failure.isEmpty()) {
      all.add(
          Issue.warning("box", RootService.refusal(failure), now)
              .withFix(Message.of("box-failed-fix")));
    }
    String text = address.getHostAddress();
    if (mode().equals("trial")) {
      all.add(
          Issue.warning(ADDRESS, Message.of("box-address-trial"), now)
              .withFix(Message.of("box-address-trial-fix")));
    }
    formerAddress(address)
        .map(former -> Issue.warning(ADDRESS, Message.of("box-address-changed", former, text), now))
        .ifPresent(issue -> all.add(issue.withFix(Message.of("box-address-fix"))));
    return all;
  }

  private static Optional<Issue> ofDisk(JsonNode disk, Instant now) {
    String subject = "disk " + disk.path("name").asText();
    String title = Printable.of(disk.path("title").asText());
    if (disk.path("gone").asBoolean()) {
      return Optional.of(
          Issue.failing(subject, Message.of("box-disk-gone", title), now)
              .withFix(Message.of("box-disk-gone-fix")));
    }
    Message replace = Message.of("box-disk-fix");
    return switch (disk.path("health").asText()) {
      case "failing" ->
          Optional.of(
              Issue.failing(subject, Message.of("box-disk-failing", title), now).withFix(replace));
      case "worn" ->
          Optional.of(
              Issue.warning(subject, Message.of("box-disk-worn", title), now).withFix(replace));
      case "hot" ->
          Optional.of(
              Issue.warning(subject, Message.of("box-disk-hot", title), now)
                  .withFix(Message.of("box-disk-hot-fix")));
      default -> Optional.empty();
    };
  }

  private static Issue ofUnmounted(String device, List<String> note, Instant now) {
    String name = Printable.of(note.stream().findFirst().orElse(device));
    String cause = Printable.of(note.stream().skip(1).findFirst().orElse(""));
    return Issue.warning("disk " + device, Message.of("box-disk-unmounted", name, cause), now)
        .withFix(Message.of("box-disk-unmounted-fix"));
  }

  private static Issue ofCloned(String device, List<String> note, Instant now) {
    String place = Printable.of(String.join("", note));
    return Issue.warning("disk " + device, Message.of("box-disk-cloned", device, place), now)
        .withFix(Message.of("box-disk-cloned-fix"));
  }

  private String mode() {
    return service.state("address").path("mode").asText();
  }

  /** Returns the address that the owner knows, if the box has lost it. The first one is noted. */
  public Optional<String> formerAddress(InetAddress address) {
    // While DHCP has not answered, the box has no address rather than a new one.
    if (!(address instanceof Inet4Address)
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || mode().equals("trial")) {
      return Optional.empty();
    }
    String known = known();
    if (known.equals(address.getHostAddress())) {
      return Optional.empty();
    }
    if (known.isEmpty() || mode().equals("fixed")) {
      accept(address);
      return Optional.empty();
    }
    return Optional.of(known).filter(it -> !Surroundings.ownAddresses().containsValue(it));
  }

  private String known() {
    try {
      return new String(SafeFile.read(data.resolve(ADDRESS), 64), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      return "";
    }
  }

  /** Notes that the owner knows this address. */
  public void accept(InetAddress address) {
    Path file = data.resolve(ADDRESS);
    synchronized (BoxIssues.class) {
      try {
        SafeFile.write(
            file, address.getHostAddress().getBytes(StandardCharsets.US_ASCII), "rw-------");
      } catch (IOException e) {
        throw new ServiceException(
            ServiceException.Code.FAILED, Message.of("not-written", file, e), e);
      }
    }
  }
}
