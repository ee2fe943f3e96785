package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Sample;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Makes samples of what a radio tells. */
final class Facts {
  private Facts() {}

  static Optional<Sample.Wireless> wireless(
      String device, int port, Instant at, Map<Fact, Double> facts) {
    return facts.containsKey(Fact.SIGNAL) || facts.containsKey(Fact.CLIENTS)
        ? Optional.of(
            new Sample.Wireless(
                device, port, at, value(facts, Fact.SIGNAL), value(facts, Fact.CLIENTS)))
        : Optional.empty();
  }

  static Optional<Sample.Link> link(String device, int port, Instant at, Map<Fact, Double> facts) {
    Sample.Link link =
        new Sample.Link(
            device,
            port,
            at,
            value(facts, Fact.FAR),
            value(facts, Fact.NOISE),
            value(facts, Fact.QUALITY),
            value(facts, Fact.SENT),
            value(facts, Fact.RECEIVED),
            value(facts, Fact.DISTANCE));
    return link.isEmpty() ? Optional.empty() : Optional.of(link);
  }

  static double value(Map<Fact, Double> facts, Fact fact) {
    return Optional.ofNullable(facts.get(fact)).orElse(Double.NaN);
  }
}
