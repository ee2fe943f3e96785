package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.containers.backup.Schedule;
import community.cloudy.services.spi.json.Doc;
import java.time.LocalTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes a stack of a backup that was exported on another node. */
record StackImportEndpoint(EngineCalls engine, Jobs jobs) {
  record StackImport(@Doc(StackBody.TAKE_OVER) boolean takeOver) {}

  private record Imported(String name, Optional<LocalTime> backedUpAt) {}

  CompletableFuture<Reply> add(Call call) {
    StackUploadEndpoint.StackPiece piece = call.body().as(StackUploadEndpoint.StackPiece.class);
    return engine.answer(
        host ->
            new StackUploadEndpoint.StackUploaded(
                host.apps()
                    .backups()
                    .imports()
                    .add(name(call), piece.offset(), piece.content().array())));
  }

  CompletableFuture<Reply> restore(Call call) {
    boolean asked =
        StackBody.takesOver(call.body().as(StackImport.class).takeOver(), call.caller());
    String name = name(call);
    ContainerHost host = engine.host();
    // Where nobody is hosted, an admin's import can only mean that: it is how a tenant moves home.
    boolean takeOver =
        asked
            || (call.caller().known().role().includes(Role.ADMIN)
                && !host.stacks().tenancy().hosts());
    return new StackJobs(jobs)
        .start(
            host.stacks(),
            call.caller(),
            "backup.restore",
            name,
            progress -> {
              host.apps().checkRoom(Message.of("action-create-stack", name).toString());
              host.apps()
                  .backups()
                  .imports()
                  .restore(name, takeOver, call.caller().signature(), progress);
              return new Imported(name, host.apps().schedules().cover(name).map(Schedule::at));
            });
  }

  private static String name(Call call) {
    if (!call.at("name").matches("[a-z0-9][a-z0-9-]{0,39}")) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("import-name"));
    }
    return call.at("name");
  }
}
