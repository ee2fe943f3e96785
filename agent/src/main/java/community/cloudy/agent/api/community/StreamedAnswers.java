package community.cloudy.agent.api.community;

import community.cloudy.agent.api.stream.EventStream;
import community.cloudy.agent.api.stream.StreamSource;
import community.cloudy.agent.community.CommunityJson.Payload;
import community.cloudy.gossip.serf.QueryListener;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/** What the community says to one question, told as it comes. */
public final class StreamedAnswers implements QueryListener, StreamSource {
  /** What a client who does not keep up loses: whatever exceeds this many. */
  private static final int MAX = CollectedAnswers.MAX;

  private final Queue<String> frames = new LinkedBlockingQueue<>();
  private final Runnable wake;
  private int acks;
  private int responses;
  private int lost;
  private volatile boolean ended;

  private record Ack(String node) {}

  private record Done(int acks, int responses, int lost) {}

  /** Calls {@code wake} whenever there is something to tell. */
  public StreamedAnswers(Runnable wake) {
    this.wake = wake;
    frames.add(":\n\n");
  }

  @Override
  public void acknowledged(String from) {
    acks++;
    send("ack", new Ack(from));
  }

  @Override
  public void answered(String from, Bytes payload) {
    responses++;
    send("response", new CollectedAnswers.QueryResponse(from, Payload.of(payload)));
  }

  private void send(String type, Record data) {
    if (frames.size() < MAX) {
      add(type, data);
    } else {
      lost++;
    }
  }

  private void add(String type, Record data) {
    frames.add(
        EventStream.event(
            type, Json.text(Json.object().put("type", type).setAll(RecordJson.of(data)))));
    wake.run();
  }

  @Override
  public void finished() {
    add("done", new Done(acks, responses, lost));
    ended = true;
    wake.run();
  }

  @Override
  public byte[] next() {
    String frame = frames.poll();
    return (frame == null ? "" : frame).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public boolean ended() {
    return ended;
  }
}
