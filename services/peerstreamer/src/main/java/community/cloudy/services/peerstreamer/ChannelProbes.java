package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.services.peerstreamer.Peerstreamer.Held;
import community.cloudy.services.spi.Heartbeat;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Judges each channel that should carry video now. Thread-safe. */
final class ChannelProbes {
  private static final Duration PERIOD = Duration.ofSeconds(30);

  private final ProbeResults results;
  private final Heartbeat heartbeat;
  private final Map<String, Long> counted = new HashMap<>();

  ChannelProbes(ModuleContext context) {
    // The pause of an idle node; a segment, too, may take many seconds.
    results = context.probeResults(Subject.Kind.CHANNEL, PERIOD, 1);
    heartbeat = new Heartbeat(context, PERIOD);
  }

  ProbeResults results() {
    return results;
  }

  synchronized void check(List<Held> channels, Instant now) {
    List<Held> active =
        channels.stream()
            .filter(it -> !it.awaitsEncoder())
            // A browser may leave at any time, and its channel then ends by itself.
            .filter(
                it -> it.run().camera().isEmpty() || it.run().view().state() == Run.State.FLOWING)
            .toList();
    List<String> ids = active.stream().map(it -> it.channel().id()).toList();
    results.expect(ids);
    counted.keySet().retainAll(ids);
    active.forEach(it -> check(it, now));
    if (counted.isEmpty()) {
      heartbeat.beat();
    }
  }

  /** Returns the module's status, as unknown if it rests on channels whose bytes do not grow. */
  Status expire(Status status) {
    return heartbeat.expire(status);
  }

  private void check(Held one, Instant now) {
    String id = one.channel().id();
    Run.View view = one.run().view();
    Message evidence = Message.uncoded(view.evidence());
    if (view.state() == Run.State.FLOWING) {
      // The view of a channel whose thread hangs stays as it is. PeerStreamer-ng counts no bytes.
      if (!Objects.equals(counted.put(id, view.bytes()), view.bytes())
          || one.run() instanceof Attached) {
        results.ok(id, evidence);
        heartbeat.beat();
      }
      return;
    }
    counted.remove(id);
    if (view.state() == Run.State.STARTING && view.restarts() == 0) {
      results.unknown(id, evidence);
    } else if (one.channel().kind() == Channel.Kind.SOURCE) {
      results.failed(
          id, Issue.warning("service " + id, Message.of("channel-source-down", id, evidence), now));
    } else {
      results.failed(
          id,
          Issue.warning("channel " + id, Message.of("channel-not-received", id, evidence), now));
    }
  }
}
