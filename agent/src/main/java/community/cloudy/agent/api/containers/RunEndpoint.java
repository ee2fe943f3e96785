package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.services.spi.json.Doc;
import java.util.concurrent.CompletableFuture;

/** Makes single containers, under the policy stacks have. */
final class RunEndpoint {
  private final EngineCalls engine;
  private final Jobs jobs;

  RunEndpoint(EngineCalls engine, Jobs jobs) {
    this.engine = engine;
    this.jobs = jobs;
  }

  @Doc(name = "RunContainerResult")
  record Run(String id, String name) {}

  /** Gets the image if it is not here, makes the container and starts it: a job. */
  CompletableFuture<Reply> run(Call call) {
    RunBody asked = call.body().as(RunBody.class);
    ContainerRequest request = asked.request();
    String name = request.name().orElseThrow();
    ContainerHost host = engine.host();
    return jobs.start(
        call.caller(),
        "container.run",
        name,
        progress -> {
          Exceptions exceptions = host.stacks().granted(name);
          RootGrantGuard.check(host.stacks(), call.caller(), name);
          // What is refused needs no image.
          host.containers().judge(request, exceptions);
          if (host.engine().images().nameOf(request.image().toString()).isEmpty()) {
            ImagesEndpoint.pull(host, request.image(), asked.force(), progress);
          }
          return new Run(host.containers().run(request, exceptions), name);
        });
  }
}
