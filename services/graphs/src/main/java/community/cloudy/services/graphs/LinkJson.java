package community.cloudy.services.graphs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.graphs.incident.Incident;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.link.Spell;
import community.cloudy.services.graphs.link.Spells;
import community.cloudy.services.graphs.link.Trouble;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.RecordJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Links as the API tells of them. */
final class LinkJson {
  /** Of so many links the files are read for when their troubles began. */
  private static final int MOST_SPELLS = 200;

  private LinkJson() {}

  record LinkList(
      @Doc("How many there are, listed or not.") int count,
      @Doc("How many of those have troubles.") long troubled,
      List<LinkState> links) {}

  @Doc(name = "Link")
  record LinkState(
      String device,
      String title,
      String node,
      @Doc("None if it is the device as a whole.") Optional<Integer> port,
      Optional<String> name,
      Optional<String> alias,
      @Flat GraphJson.Measured measured,
      Optional<GraphJson.Radio> radio,
      Optional<Double> load,
      @Doc("Bytes a second.") Optional<Double> usualIn,
      @Doc("Bytes a second.") Optional<Double> usualOut,
      @Flat Optional<Fading> fading,
      List<Trouble> troubles,
      @Doc("The id of the device whose outage explains this one's.") Optional<String> behind,
      @Doc("When its troubles began, by trouble.") Optional<Map<String, Spell>> spells) {}

  record Fading(
      @Doc("How much signal was lost, in dB.") double fade,
      double fadeDays,
      @Doc("Until the signal is too weak.") Optional<Double> daysLeft) {}

  /**
   * Returns the links of all devices, or of those at a node.
   *
   * @param query may name a node, a device and a page
   * @param most how many are told without a cursor
   */
  static ObjectNode links(Graphs graphs, Map<String, String> query, int most) {
    String node = query.getOrDefault("node", "");
    String id = query.getOrDefault("device", "");

    List<Device> devices =
        graphs.watch().inventory().all().stream()
            .filter(device -> node.isEmpty() || device.node().equals(node))
            .filter(device -> id.isEmpty() || device.id().equals(id))
            .toList();

    List<Link> links = graphs.links().of(devices);
    List<LinkState> told = new ArrayList<>();
    Spells spells = graphs.spells();
    Page.Slice<Link> page =
        Page.slice(
            "graphs/links",
            query,
            links.stream(),
            it -> Page.key(it.device().id(), it.port().map(Port::number).orElse(-1)),
            most);
    for (Link link : page.entries()) {
      told.add(
          link(graphs, link, told.size() < MOST_SPELLS ? Optional.of(spells) : Optional.empty()));
    }
    return page.more()
        .in(
            new LinkList(
                links.size(),
                links.stream().filter(link -> !link.troubles().isEmpty()).count(),
                told));
  }

  private static Map<String, Spell> spells(Link link, Spells spells, Optional<Incident> outage) {
    Map<String, Spell> found = new LinkedHashMap<>();
    for (Trouble trouble : link.troubles()) {
      Optional<Instant> logged =
          outage.filter(it -> it.trouble() == trouble).map(it -> Instant.ofEpochSecond(it.from()));
      spells
          .of(link, trouble)
          .map(spell -> logged.map(spell::near).orElse(spell))
          .or(() -> logged.map(since -> new Spell(since, 1)))
          .ifPresent(spell -> found.put(RecordJson.word(trouble), spell));
    }
    return found;
  }

  private static LinkState link(Graphs graphs, Link link, Optional<Spells> history) {
    Optional<Incident> outage = history.flatMap(any -> graphs.judging().incidents().outage(link));

    return new LinkState(
        link.device().id(),
        link.device().title(),
        link.device().node(),
        link.port().map(Port::number),
        GraphJson.name(link.now()).or(() -> link.port().map(any -> link.name())),
        link.port().map(Port::title),
        GraphJson.Measured.of(link.now()),
        GraphJson.Radio.measured(link.now()),
        GraphJson.known(link.load()),
        GraphJson.known(link.habit().in()),
        GraphJson.known(link.habit().out()),
        fading(link, graphs.settings().limits()),
        List.copyOf(link.troubles()),
        outage.flatMap(Incident::behind),
        history.map(it -> spells(link, it, outage)).filter(it -> !it.isEmpty()));
  }

  private static Optional<Fading> fading(Link link, LimitsSettings limits) {
    return Optional.of(link.habit())
        .filter(habit -> habit.fade() >= limits.fade())
        .map(
            habit ->
                new Fading(
                    habit.fade(),
                    habit.days(),
                    link.now()
                        .wireless()
                        .flatMap(
                            radio ->
                                GraphJson.known(habit.daysLeft(radio.signal(), limits.signal())))));
  }
}
