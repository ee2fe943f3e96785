package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.jobs.Job;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.services.spi.json.Doc;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Tells how far jobs are, and ends them. */
final class JobsEndpoint {
  static final Set<String> LIST_PARAMETERS = Set.of("state", "limit");
  static final Set<String> PARAMETERS = Set.of("wait");

  private final Jobs jobs;
  private final Watch watch;

  record Asked(
      @Doc("Only jobs in this state; several mean any of them.") List<Job.State> state,
      @Doc(
              value = "The maximum number of results.",
              min = 1,
              max = Jobs.KEPT,
              fallback = "" + Jobs.KEPT)
          int limit) {}

  record Awaited(@Doc(name = "wait", value = Watch.WAIT, fallback = "0s") Duration patience) {}

  @Doc(name = "Jobs")
  record JobList(@Doc("The newest first.") List<Job> jobs) {}

  JobsEndpoint(Jobs jobs, Watch watch) {
    this.jobs = jobs;
    this.watch = watch;
  }

  CompletableFuture<Reply> list(Call call) {
    Asked asked = call.query().as(Asked.class);
    return Reply.now(
        new JobList(
            jobs.list().stream()
                .filter(job -> asked.state().isEmpty() || asked.state().contains(job.state()))
                .limit(asked.limit())
                .toList()));
  }

  CompletableFuture<Reply> one(Call call) {
    Duration wait = call.query().as(Awaited.class).patience();
    String id = call.at("id");
    return watch.answer(() -> Reply.now(jobs.find(id)), call, wait);
  }

  CompletableFuture<Reply> cancel(Call call) {
    call.body().end();
    return Reply.now(jobs.cancel(call.at("id")));
  }
}
