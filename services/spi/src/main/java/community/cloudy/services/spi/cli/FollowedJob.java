package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a job that was begun, and shows how far it is: a bar where somebody looks. */
public final class FollowedJob {
  private static final int WIDTH = 24;

  private final Terminal cloudy;
  private final Supplier<Api> agent;
  private final boolean looked;
  private String shown = "";
  private String warned = "";

  public FollowedJob(Terminal cloudy) {
    this(cloudy, cloudy::client);
  }

  /** Follows the jobs of another agent than the command's own. */
  public FollowedJob(Terminal cloudy, Supplier<Api> agent) {
    this.agent = agent;
    this.cloudy = cloudy;
    looked = Optional.ofNullable(System.console()).isPresent() && !cloudy.wantsJson();
  }

  /**
   * Waits until the job in {@code answer} is over.
   *
   * @return it
   * @throws CliException if it did not succeed
   */
  public JsonNode await(JsonNode answer) {
    return await(answer, FollowedJob::isOver);
  }

  /** Waits like the other, or until what was asked for is there: the node goes on watching it. */
  public JsonNode awaitReady(JsonNode answer) {
    return await(answer, job -> isOver(job) || job.path("ready").asBoolean());
  }

  private JsonNode await(JsonNode answer, Predicate<JsonNode> enough) {
    String path = "/v1/jobs/" + answer.path("id").asText() + "?wait=50s";
    return ended(agent.get().watchUntil(path, enough, this::show));
  }

  private JsonNode ended(JsonNode job) {
    if (looked && !shown.isEmpty()) {
      cloudy.err().print("\r\u001b[K");
      cloudy.err().flush();
    }
    if (isOver(job) && !job.path("state").asText().equals("done")) {
      String why = job.path("problem").path("detail").asText("it was cancelled");
      throw new CliException(Terminal.FAILED, why, job.path("problem"));
    }
    return job;
  }

  private static boolean isOver(JsonNode job) {
    String state = job.path("state").asText();
    return !state.equals("waiting") && !state.equals("running");
  }

  private void show(JsonNode job) {
    String warning = Printable.of(job.path("warning").asText());
    if (!warning.equals(warned) && !cloudy.wantsJson()) {
      warned = warning;
      cloudy.err().println((looked ? "\r\u001b[K" : "") + warning);
    }
    String step = Printable.of(cloudy.step(job));
    if (step.isEmpty() || isOver(job)) {
      return;
    }
    PrintWriter err = cloudy.err();
    if (looked) {
      shown = step;
      err.print("\r\u001b[K" + bar(job) + step);
      err.flush();
    } else if (!cloudy.wantsJson() && !step.equals(shown)) {
      shown = step;
      err.println(step);
    }
  }

  private static String bar(JsonNode job) {
    long total = job.path("total").asLong(0);
    if (total <= 0) {
      return "";
    }
    double part = Math.min(1, (double) job.path("done").asLong() / total);
    int full = (int) (part * WIDTH);
    return String.format(
        Locale.ROOT, "[%s%s] %3.0f %% ", "#".repeat(full), " ".repeat(WIDTH - full), part * 100);
  }
}
