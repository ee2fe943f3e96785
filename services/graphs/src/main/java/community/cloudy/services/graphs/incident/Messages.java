package community.cloudy.services.graphs.incident;

import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.model.Device;
import java.net.InetAddress;
import java.util.Collection;
import java.util.stream.Collectors;

/** What alerts say of incidents. A subject reads well before "works again", too. */
final class Messages {
  private static final int MAX_NAMED = 3;

  private Messages() {}

  /** Returns the outage of a device, or of all, with what is said of it. */
  static Incident down(Incident incident, Collection<String> behind, Round round) {
    if (incident.device().equals(Incident.ALL)) {
      return incident.told(
          "the way to the devices",
          "none of them answers. Look at the link of this node, and at the router before it.");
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
    String more = behind.size() > MAX_NAMED ? " and " + (behind.size() - MAX_NAMED) + " more" : "";
    return incident.told(
        "device " + round.title(incident.device()),
        address
            + " does not answer."
            + (behind.isEmpty() ? "" : " Behind it: " + named + more + "."));
  }

  /** Returns the incident of a port with what is said of it. */
  static Incident of(Incident incident, Link link, Round round) {
    String port = incident.name() + " of " + round.title(incident.device());
    return switch (incident.trouble()) {
      case BUSY ->
          incident.told(
              "the capacity of " + port,
              "it is %d %% full. See who uses it: cloudy graphs users %s %d"
                  .formatted(Math.round(100 * link.load()), incident.device(), incident.port()));
      case FADING ->
          incident.told(
              "the signal of " + port,
              "it has become %d dB weaker in %d days. Look at the antenna before the link fails."
                  .formatted(Math.round(link.habit().fade()), Math.round(link.habit().days())));
      default ->
          incident.told(
              "link " + port, "it receives nothing. Look at the cable, and at the other end.");
    };
  }
}
