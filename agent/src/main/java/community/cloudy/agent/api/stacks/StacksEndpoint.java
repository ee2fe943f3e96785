package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.ContainerJson.Desired;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stacks.StackJson.StackApp;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.Audience;
import community.cloudy.containers.apps.StackCreation;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Version;
import community.cloudy.containers.stacks.Wanted;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Mover;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.Sentence;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Tells of Compose projects and changes them; what takes long is a job. */
final class StacksEndpoint {
  static final Set<String> REMOVE_PARAMETERS = Set.of("data", "backup");
  static final Set<String> REVOKE_PARAMETERS = Set.of("exception");

  /** 2 MiB of files, which JSON makes longer by a third at most unless they are odd. */
  static final int MAX_BODY = 3 << 20;

  private final EngineCalls engine;
  private final Jobs jobs;
  private final HostPeople people;

  /** Even a short Compose file may unfold to some megabytes while it is checked. */
  private final Semaphore validating = new Semaphore(2, true);

  @Doc(name = "Stacks")
  record StackList(List<StackJson> stacks) {}

  record StackCreate(
      @Doc(pattern = "[a-z0-9][a-z0-9-]{0,39}") String name,
      @Flat StackBody body,
      @Doc(
              value =
                  "The SHA-256 of a zip that was uploaded for it: its folder begins with those files.",
              pattern = "[0-9a-f]{64}")
          Optional<String> upload,
      @Doc(
              value = "Who may open its web port; anything but everybody closes its ports.",
              fallback = "everybody")
          Audience audience,
      @Doc(StackBody.REUSE) boolean reuse) {}

  @Doc(told = StackJson.class)
  record StackPut(
      @Flat StackBody body,
      @Doc(value = StackBody.BACKUP, fallback = "true") boolean backup,
      @Doc(StackBody.FORCE) boolean force) {}

  record StackUp(
      @Doc("Whether to start although a disk that it last used is missing.") boolean withoutDisk) {}

  record StackPull(
      @Doc(
              value =
                  "Whether a stack that is up is then updated to newer images, with a backup and a rollback.",
              fallback = "false")
          boolean update) {}

  record StackAdopt(
      @Doc("Whether it is adopted even if applying its files would change what runs.")
          boolean anyway) {}

  record AdoptedStack(
      @Flat StackJson stack,
      @Doc("What applying its files will change.") @Sentence List<String> notes) {}

  record StackApply(
      @Doc(value = StackBody.BACKUP, fallback = "true") boolean backup,
      @Doc(StackBody.FORCE) boolean force) {}

  record StackRollback(
      @Doc(min = 1, max = 1_000_000) int version,
      @Doc(value = StackBody.BACKUP, fallback = "true") boolean backup) {}

  @Doc(name = "StackFiles")
  record StackFileList(List<StackFile> files) {}

  record StackFile(
      String path, @Doc("Absent for secrets and binary files.") Optional<String> text) {
    static StackFile of(String path, byte[] bytes) {
      return new StackFile(
          Printable.of(path), path.startsWith("secrets/") ? Optional.empty() : text(bytes));
    }

    /** A picture that was told as text would come back as another one. */
    private static Optional<String> text(byte[] bytes) {
      String text = new String(bytes, StandardCharsets.UTF_8);
      return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
          ? Optional.of(text)
          : Optional.empty();
    }
  }

  record StackVersions(@Doc("The oldest first.") List<StackVersion> versions) {}

  record StackVersion(
      int version,
      Instant at,
      String by,
      String hash,
      @Doc("applied, or why it was not; empty while there is no outcome.") String outcome) {
    static StackVersion of(Version version) {
      return new StackVersion(
          version.number(),
          version.at(),
          Printable.of(version.by()),
          version.hash(),
          Printable.of(version.outcome()));
    }
  }

  record StackData(List<StackPlace> data) {}

  record StackPlace(
      @Doc("A volume or a folder of the node.") String place,
      @Doc("Bytes on the disk; -1 where they could not be counted.") long size,
      @Doc(
              "Whether backups hold it. Host folders and external volumes are never removed with the stack.")
          boolean saved) {
    static StackPlace of(Backups.Kept kept) {
      return new StackPlace(Printable.of(kept.place()), kept.size(), kept.saved());
    }
  }

  record RemoveAsked(
      @Doc(value = "Whether its volumes and its folder are kept.", fallback = "keep") Data data,
      @Doc(value = "Whether data are backed up before they are removed.", fallback = "true")
          boolean backup) {
    enum Data {
      KEEP,
      REMOVE
    }
  }

  record RemovedStack(String name, Optional<String> backup) {}

  record StackExceptions(List<StackException> exceptions) {}

  record StackException(String exception, String by, Instant at) {
    static StackException of(Exceptions.Granted granted) {
      return new StackException(granted.grant().toString(), granted.by(), granted.at());
    }
  }

  record StackGrant(
      @Doc("Such as privileged, device:/dev/ttyUSB0 or bind:/srv/media.") Grant exception) {}

  record RevokeAsked(@Doc("Which.") Optional<Grant> exception) {}

  StacksEndpoint(EngineCalls engine, Jobs jobs, HostPeople people) {
    this.people = people;
    this.engine = engine;
    this.jobs = jobs;
  }

  CompletableFuture<Reply> list(Call call) {
    return engine.overview(
        host -> new StackList(host.stacks().list().stream().map(this::json).toList()));
  }

  CompletableFuture<Reply> one(Call call) {
    return engine.on(
        host -> {
          Stack stack = host.stacks().get(call.at("name"));
          // A weak tag: what its containers do is not what a change is based on.
          return Reply.json(json(stack)).with("ETag", "W/\"" + stack.hash() + "\"");
        });
  }

  private StackJson json(Stack stack) {
    return StackJson.of(
        stack,
        engine.host().probes().state(stack),
        engine.host().apps().installer().standing(stack).map(StackApp::of));
  }

  /** Tells its files; secrets, and what is no text, only by name. */
  CompletableFuture<Reply> files(Call call) {
    return engine.answer(
        host ->
            new StackFileList(
                host.stacks().files(name(call)).content().entrySet().stream()
                    .map(file -> StackFile.of(file.getKey(), file.getValue()))
                    .toList()));
  }

  CompletableFuture<Reply> versions(Call call) {
    return engine.answer(
        host ->
            new StackVersions(
                host.stacks().queries().versions(name(call)).stream()
                    .map(StackVersion::of)
                    .toList()));
  }

  CompletableFuture<Reply> create(Call call) {
    StackCreate asked = call.body().as(StackCreate.class);
    String name = asked.name();
    Wanted wanted = asked.body().whole(call.caller(), asked.upload());
    String by = call.caller().signature();
    return engine
        .on(
            host -> {
              StackBody.requireUnused(host, name, asked.reuse());
              return host;
            })
        .thenCompose(
            host ->
                job(
                    call,
                    "stack.create",
                    name,
                    (stacks, p) -> {
                      host.apps().checkRoom("make the stack " + name);
                      new StackCreation(stacks, host.engine(), host.apps().door())
                          .create(
                              name,
                              wanted,
                              asked.audience(),
                              AppsEndpoint.account(people, call.caller()),
                              by,
                              p);
                    }));
  }

  CompletableFuture<Reply> put(Call call) {
    String name = call.at("name");
    StackPut asked = call.body().as(StackPut.class);
    Wanted wanted = asked.body().change(call.caller()).forced(asked.force());
    String by = call.caller().signature();
    return engine
        .on(host -> host.stacks().get(name).hash())
        .thenCompose(
            hash ->
                job(
                    call,
                    "stack.update",
                    name,
                    (stacks, p) ->
                        stacks.update(
                            name,
                            wanted,
                            Optional.of(hash),
                            by,
                            saving(name, asked.backup(), p),
                            p)));
  }

  CompletableFuture<Reply> validate(Call call) {
    String name = call.at("name");
    Wanted wanted = call.body().as(StackPut.class).body().whole(call.caller(), Optional.empty());
    return engine.answer(
        host -> {
          validating.acquireUninterruptibly();
          try {
            return PlanJson.of(host.stacks().queries().plan(name, wanted));
          } finally {
            validating.release();
          }
        });
  }

  CompletableFuture<Reply> up(Call call) {
    boolean withoutDisk = call.body().as(StackUp.class).withoutDisk();
    return job(
        call,
        "stack.up",
        name(call),
        (stacks, p) -> {
          if (withoutDisk) {
            stacks.up(name(call), true, p);
          } else {
            upOrUpdate(call, stacks, p);
          }
        });
  }

  private void upOrUpdate(Call call, Stacks stacks, Progress progress) {
    String name = name(call);
    stacks
        .pinnedImages()
        .up(name, call.caller().signature(), saving(name, true, progress), progress);
  }

  CompletableFuture<Reply> down(Call call) {
    call.body().end();
    return job(call, "stack.down", name(call), (stacks, p) -> stacks.down(name(call), p));
  }

  CompletableFuture<Reply> restart(Call call) {
    call.body().end();
    return job(call, "stack.restart", name(call), (stacks, p) -> stacks.restart(name(call), p));
  }

  CompletableFuture<Reply> startEmpty(Call call) {
    call.body().end();
    return job(call, "stack.up", name(call), (stacks, p) -> stacks.startEmpty(name(call), p));
  }

  record StackDisposableChoose(@Doc("Undoes this for all its services.") boolean undo) {}

  record StackDisposable(
      @Doc("Those whose containers may be removed with the data in them.") List<String> services) {}

  CompletableFuture<Reply> disposable(Call call) {
    boolean undo = call.body().as(StackDisposableChoose.class).undo();
    return engine.answer(
        host ->
            new StackDisposable(
                List.copyOf(host.stacks().storage().layers().setDisposable(name(call), !undo))));
  }

  record StackMove(
      @Doc(
              value = "A folder on the disk; the volumes go to cloudy-data in it.",
              pattern = "/[^\\x00-\\x1f]*")
          String to) {}

  CompletableFuture<Reply> move(Call call) {
    Path disk = Path.of(call.body().as(StackMove.class).to());
    String by = call.caller().signature();
    return job(call, "stack.move", name(call), (stacks, p) -> stacks.move(name(call), disk, by, p));
  }

  @Doc(name = "StackHandOver")
  record HandOver(
      @Doc("The node that is to run it.") String node,
      @Doc(value = "Proceeds even if the stack would behave differently there.", fallback = "false")
          boolean anyway) {}

  CompletableFuture<Reply> handOver(Call call, Optional<Mover> mover) {
    HandOver to = call.body().as(HandOver.class);
    Mover found =
        mover.orElseThrow(
            () ->
                new ServiceException(
                    ServiceException.Code.CONFLICT, Message.of("move-needs-standin")));
    return job(
        call,
        "stack.hand-over",
        name(call),
        (stacks, p) -> {
          try {
            found.move(name(call), to.node(), to.anyway(), p);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceException(ServiceException.Code.CONFLICT, Message.of("called-off"), e);
          }
        });
  }

  CompletableFuture<Reply> pull(Call call) {
    boolean update = call.body().as(StackPull.class).update();
    return job(
        call,
        "stack.pull",
        name(call),
        (stacks, p) -> {
          engine.host().apps().checkRoom(Message.of("action-get-images-of", name(call)).toString());
          stacks.pull(name(call), p);
          if (update && stacks.get(name(call)).up()) {
            upOrUpdate(call, stacks, p);
          }
        });
  }

  CompletableFuture<Reply> apply(Call call) {
    StackApply asked = call.body().as(StackApply.class);
    Wanted wanted = Wanted.of(StackFiles.NONE).forced(asked.force());
    String by = call.caller().signature();
    String name = name(call);
    return job(
        call,
        "stack.apply",
        name,
        (stacks, p) ->
            stacks.update(name, wanted, Optional.empty(), by, saving(name, asked.backup(), p), p));
  }

  CompletableFuture<Reply> rollback(Call call) {
    StackRollback asked = call.body().as(StackRollback.class);
    String by = call.caller().signature();
    String name = name(call);
    return job(
        call,
        "stack.rollback",
        name,
        (stacks, p) ->
            stacks.rollback(name, asked.version(), by, saving(name, asked.backup(), p), p));
  }

  CompletableFuture<Reply> adopt(Call call) {
    boolean anyway = call.body().as(StackAdopt.class).anyway();
    String name = name(call);
    String by = call.caller().signature();
    return engine.answer(
        host -> {
          List<Message> notes = host.stacks().adopt(name, anyway, by);
          return new AdoptedStack(
              json(host.stacks().get(name)),
              notes.stream().map(it -> Printable.of(it.toString())).toList());
        });
  }

  CompletableFuture<Reply> remove(Call call) {
    call.body().end();
    RemoveAsked asked = call.query().as(RemoveAsked.class);
    boolean keep = asked.data() == RemoveAsked.Data.KEEP;
    String name = name(call);
    ContainerHost host = engine.host();
    return new StackJobs(jobs)
        .start(
            host.stacks(),
            call.caller(),
            "stack.remove",
            name,
            progress -> {
              if (!keep && asked.backup()) {
                Optional<SavedStack> saved = host.apps().backups().remove(name, progress);
                return new RemovedStack(name, saved.map(SavedStack::id));
              }
              host.stacks().remove(name, keep, progress);
              return new RemovedStack(name, Optional.empty());
            });
  }

  /** Tells where its data are. */
  CompletableFuture<Reply> data(Call call) {
    return engine.answer(
        host ->
            new StackData(
                host.apps().backups().places(name(call)).stream().map(StackPlace::of).toList()));
  }

  CompletableFuture<Reply> exceptions(Call call) {
    return engine.answer(host -> exceptions(host, name(call)));
  }

  private static StackExceptions exceptions(ContainerHost host, String name) {
    return new StackExceptions(
        host.stacks().exceptions(name).granted().stream().map(StackException::of).toList());
  }

  CompletableFuture<Reply> grant(Call call) {
    Grant grant = call.body().as(StackGrant.class).exception();
    String name = name(call);
    String by = call.caller().signature();
    return engine.answer(
        host -> {
          host.stacks().grant(name, grant, by);
          return exceptions(host, name);
        });
  }

  CompletableFuture<Reply> revoke(Call call) {
    call.body().end();
    Grant grant =
        call.query()
            .as(RevokeAsked.class)
            .exception()
            .orElseThrow(
                () -> new ApiException(ProblemCode.BAD_REQUEST, Message.of("grant-not-named")));
    String name = name(call);
    String by = call.caller().signature();
    return engine.answer(
        host -> {
          host.stacks().revoke(name, grant, by);
          return exceptions(host, name);
        });
  }

  private Saving saving(String name, boolean wanted, Progress progress) {
    return engine.host().apps().saving(name, wanted, progress);
  }

  private static String name(Call call) {
    return call.at("name");
  }

  /** Something that takes long. */
  @FunctionalInterface
  private interface Deed {
    void run(Stacks stacks, Progress progress);
  }

  private CompletableFuture<Reply> job(Call call, String action, String name, Deed deed) {
    Stacks stacks = engine.host().stacks();
    return new StackJobs(jobs)
        .start(
            stacks,
            call.caller(),
            action,
            name,
            progress -> {
              List<String> notes = new ArrayList<>();
              deed.run(stacks, noting(progress, notes));
              return new Done(
                  name,
                  notes.isEmpty() ? Optional.empty() : Optional.of(notes),
                  stacks.keeps(name)
                      ? Optional.of(Desired.of(stacks.get(name).up()))
                      : Optional.empty());
            });
  }

  @Doc(name = "StackResult")
  record Done(String name, @Sentence Optional<List<String>> notes, Optional<Desired> desired) {}

  /** Keeps what a person should know of a job. */
  static Progress noting(Progress progress, List<String> notes) {
    return new CodedProgress() {
      @Override
      public void report(Message step, long done, long total) {
        progress.report(step, done, total);
      }

      @Override
      public void ready() {
        progress.ready();
      }

      @Override
      public void note(String sentence) {
        notes.add(Printable.of(sentence));
      }

      @Override
      public void warn(Message sentence) {
        progress.warn(sentence);
      }
    };
  }
}
