package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.peers.ReachCheck.Prober;
import community.cloudy.agent.peers.ReachProtocol.Report;
import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.Issue;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReachCheckTest {
  private static final InetAddress ROUTER = Hosts.address("10.1.0.22");
  private static final InetSocketAddress HOME = new InetSocketAddress("192.168.1.51", 7946);
  private static final List<Member> MEMBERS =
      List.of(member("hub", Hosts.address("10.1.0.1")), member("attic", ROUTER));
  private static final Prober CLOSED = (node, probe) -> new Report(node, ROUTER, Set.of());

  private static Member member(String name, InetAddress at) {
    return new Member(
        name,
        new Endpoint(Bytes.wrap(at.getAddress()), 7956),
        new TreeMap<>(),
        MemberStatus.ALIVE,
        new Member.Versions(1, 5, 2, 2, 5, 5));
  }

  private static ReachCheck check(List<String> outsiders, Set<String> housemates, Prober prober) {
    return new ReachCheck(
        new Neighbourhood(HOME, HOME, false, MEMBERS, outsiders, List.of(), List.of(), housemates),
        prober,
        prober,
        port -> port,
        InstantSource.system());
  }

  @Test
  void aHousemateInAnotherSubnetDoesNotOutvoteTheOutside() throws IOException {
    Prober both =
        (node, probe) ->
            node.equals("attic")
                ? new Report(node, HOME.getAddress(), probe.ports())
                : CLOSED.ask(node, probe);

    ReachResult found =
        check(List.of("attic", "hub"), Set.of(), both).run(Map.of(), false).orElseThrow();

    assertThat(found.neighbours()).containsExactly("hub");
    assertThat(found.open()).isEmpty();
  }

  /** The node has moved to its router since the check began, and the neighbour knows it. */
  @Test
  void aMoveDuringTheCheckGivesTheHomeAddressNoCredit() throws IOException {
    Prober hub =
        (node, probe) -> {
          if (!probe.address().orElse(ROUTER).equals(ROUTER)) {
            throw new IOException("that is not an address of the caller");
          }
          return new Report(node, ROUTER, probe.ports());
        };

    ReachResult found = check(List.of("hub"), Set.of(), hub).run(Map.of(), false).orElseThrow();

    assertThat(found.at()).isEqualTo(new InetSocketAddress(ROUTER, 7946));
    assertThat(found.closed()).isEmpty();
  }

  @Test
  void onlyAHousematesTunnelIsProbedFromOutside() {
    Route route =
        new Route(
            "attic",
            new InetSocketAddress(ROUTER, 7809),
            Map.of(),
            Hosts.address("192.168.1.50"),
            true);
    assertThat(check(List.of("hub"), Set.of(), CLOSED).outerEnd(route)).isEmpty();

    Optional<ReachResult> end = check(List.of("hub"), Set.of("attic"), CLOSED).outerEnd(route);

    assertThat(new ReachIssues(Optional.empty(), Instant.EPOCH).behind(route, end))
        .singleElement()
        .satisfies(it -> assertThat(it.toString()).contains("7808-7815 to 192.168.1.50"));
  }

  @Test
  void anEndpointThatTwoAnnounceFailsUntilItIsChecked() {
    assertThat(
            new ReachIssues(Optional.empty(), Instant.EPOCH)
                .at(new InetSocketAddress(ROUTER, 7956), Optional.of("attic"), Optional.empty()))
        .extracting(Issue::code)
        .containsExactly("endpoint-shared");
  }
}
