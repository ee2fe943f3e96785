package community.cloudy.services.graphs.snmp;

import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.web.Download;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/**
 * Answers for devices that tell of themselves by a page for Prometheus, as if they had been asked
 * by SNMP, so that all that follows is the same. Used by the polling thread.
 */
final class Exporter implements Closeable {
  private static final int THREADS = 8;
  private static final int MAX_BYTES = 4 << 20;

  /** The questions of one visit are answered from one page. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final int port;
  private final Executor loop;
  private final Map<InetAddress, Kept> pages = new HashMap<>();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new DaemonThreads("graphs-exporter"));

  private record Kept(long nanos, ExporterPage page) {}

  Exporter(int port, Executor loop) {
    this.port = port;
    this.loop = loop;
    threads.allowCoreThreadTimeOut(true);
  }

  CompletableFuture<Answer> ask(InetAddress address, Question question) {
    Kept kept = pages.get(address);
    if (kept != null && System.nanoTime() - kept.nanos() < FRESH_NANOS) {
      return CompletableFuture.completedFuture(answer(kept.page(), question));
    }
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    try {
      threads.execute(() -> fetch(address, question, answer));
    } catch (RejectedExecutionException e) {
      answer.complete(new Answer.Refusal("this node stopped asking", false));
    }
    return answer;
  }

  private void fetch(InetAddress address, Question question, CompletableFuture<Answer> answer) {
    try {
      ExporterPage page = ExporterPage.of(text(address));
      later(
          () -> {
            pages.put(address, new Kept(System.nanoTime(), page));
            answer.complete(answer(page, question));
          });
    } catch (IOException | IllegalArgumentException e) {
      String why = "its page for Prometheus cannot be read: " + e.getMessage();
      later(() -> answer.complete(new Answer.Refusal(why, false)));
    }
  }

  private String text(InetAddress address) throws IOException {
    String host = address.getHostAddress().replaceFirst("%.*", "");
    String url =
        "http://%s:%d/metrics"
            .formatted(address instanceof Inet6Address ? "[" + host + "]" : host, port);
    try (Download page = Download.open(url, "");
        InputStream content = page.content(MAX_BYTES)) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void later(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      // Nobody waits any more.
    }
  }

  private static Answer answer(ExporterPage page, Question question) {
    List<VariableBinding> values = new ArrayList<>();
    if (question.repetitions() == 0) {
      question.oids().forEach(oid -> values.add(new VariableBinding(oid, page.value(oid))));
      return new Answer.Values(values);
    }
    List<OID> at = new ArrayList<>(question.oids());
    for (int row = 0; row < question.repetitions(); row++) {
      for (int i = 0; i < at.size(); i++) {
        OID next = page.next(at.get(i));
        boolean ended = next.equals(at.get(i));
        values.add(new VariableBinding(next, ended ? Null.endOfMibView : page.value(next)));
        at.set(i, next);
      }
    }
    return new Answer.Values(values);
  }

  @Override
  public void close() {
    // No wait: a request to a silent device ignores the interrupt, and stores nothing itself.
    threads.shutdownNow();
  }
}
