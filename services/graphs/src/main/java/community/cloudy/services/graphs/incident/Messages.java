package community.cloudy.services.graphs.incident;

import community.cloudy.base.Message;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.spi.Issue;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What alerts say of incidents. A subject reads well before "works again", too. */
final class Messages {
  private static final int MAX_NAMED = 3;

  private Messages() {}

  /** Returns the warning of devices that answer pings alone, if there are any. */
  static Optional<Issue> notPolled(List<String> devices, Round round) {
    String named = devices.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
    return devices.stream()
        .findFirst()
        .map(first -> Message.of("devices-not-polled", devices.size(), named, first))
        .map(text -> Issue.warning("service graphs", text, round.now()));
  }

  /** Returns the outage of a device, or of all, with what is said of it. */
  static Incident down(Incident incident, Collection<String> behind, Round round) {
    if (incident.device().equals(Incident.ALL)) {
      return told(
          incident, Message.of("alert-way-to-devices"), Message.of("alert-no-device-answers"));
    }
    String address =
        round
            .inventory()
            .device(incident.device())
            .flatMap(Device::address)
            .map(InetAddress::getHostAddress)
            .orElse("it");
    String named =
        behind.stream()
            .sorted()
            .limit(MAX_NAMED)
            .map(round::title)
            .collect(Collectors.joining(", "));
    Message text =
        behind.isEmpty()
            ? Message.of("alert-device-down", address)
            : behind.size() > MAX_NAMED
                ? Message.of(
                    "alert-device-down-with-more", address, named, behind.size() - MAX_NAMED)
                : Message.of("alert-device-down-with", address, named);
    return incident.told("device " + round.title(incident.device()), text.toString());
  }

  /** Returns the incident of a port with what is said of it. */
  static Incident of(Incident incident, Link link, Round round) {
    String device = round.title(incident.device());
    return switch (incident.trouble()) {
      case BUSY ->
          told(
              incident,
              Message.of("alert-capacity", incident.name(), device),
              Message.of(
                  "alert-link-busy",
                  Math.round(100 * link.load()),
                  incident.device(),
                  incident.port()));
      case FADING ->
          told(
              incident,
              Message.of("alert-signal", incident.name(), device),
              Message.of(
                  "alert-link-fading",
                  Math.round(link.habit().fade()),
                  Math.round(link.habit().days())));
      default ->
          told(
              incident,
              Message.of("alert-link", incident.name(), device),
              Message.of("alert-link-cut"));
    };
  }

  /** They are stored in English, and translated by matching their phrases. */
  private static Incident told(Incident incident, Message subject, Message text) {
    return incident.told(subject.toString(), text.toString());
  }
}
