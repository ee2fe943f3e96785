package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.events.EventType;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.services.spi.json.Doc;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Long work, as its callers see it. */
@Timeout(60)
final class JobsTest {
  private record Digest(String digest) {}

  private static final Caller MARIA =
      new Caller(
          Optional.of(new Person("maria", "Maria", Role.OPERATOR, Person.Means.LOCAL)),
          Optional.of(InetAddress.getLoopbackAddress()),
          Optional.empty());

  @TempDir private Path folder;
  private ApiRig rig;

  @BeforeEach
  void start() throws IOException {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  /** Returns work that goes on until {@code over}. */
  private static Jobs.Work until(CountDownLatch over) {
    return progress -> {
      over.await();
      return new Doc.Nothing();
    };
  }

  private String begin(Jobs.Work work) {
    Reply reply = rig.server().jobs().start(MARIA, "image.pull", "busybox", work).join();
    assertThat(reply.status()).isEqualTo(202);
    return String.valueOf(reply.headers().get("Location"));
  }

  private JsonNode look(String path) throws IOException {
    return rig.unix().get(path).json();
  }

  @Test
  void whoStopsWaitsForTheEndOfWhatWasInterrupted() throws InterruptedException {
    Thread stopping = Thread.currentThread();
    CountDownLatch begun = new CountDownLatch(1);
    begin(
        progress -> {
          try {
            begun.countDown();
            return until(new CountDownLatch(1)).run(progress);
          } finally {
            await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING);
          }
        });
    begun.await();

    rig.server().jobs().close();

    assertThat(rig.server().jobs().list()).singleElement().matches(job -> job.state().isOver());
  }

  private JsonNode awaited(String path, String state) throws IOException {
    RawHttp.Answer answer = rig.unix().get(path);
    while (!answer.json().path("state").asText().equals(state)) {
      RawHttp.Answer next =
          rig.unix().get(path + "?wait=30s", "If-None-Match: " + answer.header("ETag"));
      answer = next.status() == 304 ? answer : next;
    }
    return answer.json();
  }

  @Test
  void tellsHowFarAJobIsAndWhatItBrought() throws Exception {
    CountDownLatch half = new CountDownLatch(1);
    String path =
        begin(
            progress -> {
              progress.report("layer \u001b[31m1", 5, 10);
              progress.warn(Message.of("rollback-leaves", "/srv/films"));
              half.await();
              return new Digest("sha256:1");
            });

    JsonNode running = awaited(path, "running");
    await().until(() -> look(path).path("warning").asText().contains("/srv/films"));
    half.countDown();
    JsonNode over = awaited(path, "done");

    assertThat(running.path("action").asText()).isEqualTo("image.pull");
    assertThat(running.path("object").asText()).isEqualTo("busybox");
    assertThat(running.path("by").asText()).isEqualTo("maria");
    assertThat(over.path("step").asText()).isEqualTo("layer \ufffd[31m1");
    assertThat(over.path("done").asInt()).isEqualTo(5);
    assertThat(over.path("total").asInt()).isEqualTo(10);
    assertThat(over.path("result").path("digest").asText()).isEqualTo("sha256:1");
    assertThat(over.path("ended").asText()).isEqualTo("2026-11-24T10:00:00Z");
    assertThat(look("/v1/jobs?state=done").path("jobs")).containsExactly(over);
    assertThat(look("/v1/jobs?state=failed").path("jobs")).isEmpty();
    assertThat(rig.events().after(rig.events().first(), Set.of(EventType.JOB), 10).events())
        .hasSize(2);
  }

  @Test
  void saysWhyAJobFailedButKeepsWhatIsNotForCallers() throws Exception {
    String known =
        begin(
            progress -> {
              throw new ApiException(
                  ProblemCode.UNAVAILABLE, Message.uncoded("The engine is not there."));
            });
    String unknown =
        begin(
            progress -> {
              throw new IllegalStateException("planted-canary");
            });

    assertThat(awaited(known, "failed").path("problem").path("detail").asText())
        .isEqualTo("The engine is not there.");
    assertThat(awaited(unknown, "failed").toString())
        .contains("urn:cloudy:problem:failed")
        .doesNotContain("canary");
  }

  @Test
  @Timeout(60)
  void aJobThatLacksAClassFailsToo() throws Exception {
    String path =
        begin(
            progress -> {
              throw new NoClassDefFoundError("of/a/PlugIn");
            });

    assertThat(awaited(path, "failed").toString()).contains("urn:cloudy:problem:failed");
  }

  @Test
  void aCancelledJobNamesTheBackupOfWhatItsRollbackReplaced() throws Exception {
    String path =
        begin(
            progress -> {
              try {
                return until(new CountDownLatch(1)).run(progress);
              } catch (InterruptedException e) {
                Message left = Message.of("stack-set-aside", Message.of("called-off"), "wiki_1");
                throw new StackException(RefusedException.Code.FAILED, left, e);
              }
            });
    awaited(path, "running");

    rig.unix().send("DELETE", path, "");

    assertThat(awaited(path, "cancelled").path("problem").path("detail").asText())
        .endsWith("is in the backup wiki_1.");
  }

  @Test
  void endsWhatRunsAndWhatWaits() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Jobs.Work endless = until(never);
    String running = begin(endless);
    String second = begin(endless);
    String third = begin(endless);
    awaited(third, "running");
    String waiting = begin(endless);

    RawHttp.Answer cancelled = rig.unix().send("DELETE", waiting, "");
    assertThat(cancelled.json().path("state").asText()).isEqualTo("cancelled");
    for (String path : new String[] {running, second, third}) {
      rig.unix().send("DELETE", path, "");
      assertThat(awaited(path, "cancelled").has("problem")).isFalse();
    }
    RawHttp.Answer again = rig.unix().send("DELETE", running, "");
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.json().path("detail").asText())
        .isEqualTo("This job has already ended: cancelled.");
    String next = begin(progress -> new Doc.Nothing());
    awaited(next, "done");
  }

  @Test
  void whatIsBegunInOneLaneComesInTurnAndKeepsNoOthersWaiting() throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      Reply reply =
          rig.server().jobs().startIn("copies", MARIA, "copies.copy", "cellar", until(go)).join();
      paths.add(String.valueOf(reply.headers().get("Location")));
    }
    awaited(paths.get(0), "running");

    awaited(begin(progress -> new Doc.Nothing()), "done");

    assertThat(look(paths.get(1)).path("state").asText()).isEqualTo("waiting");
    go.countDown();
    awaited(paths.get(3), "done");
  }

  @Test
  void refusesMoreThanCanWaitAndForgetsTheOldest() throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    String first = begin(progress -> new Doc.Nothing());
    awaited(first, "done");
    int begun = 0;
    try {
      while (begun < 1000) {
        begin(until(go));
        begun++;
      }
    } catch (ApiException e) {
      assertThat(e.problem().code()).isEqualTo(ProblemCode.BUSY);
    }
    assertThat(begun).isBetween(33, 40);
    go.countDown();
    while (!look("/v1/jobs?state=waiting").path("jobs").isEmpty()) {
      Thread.onSpinWait();
    }
    for (int i = 0; i < Jobs.KEPT; i++) {
      awaited(begin(progress -> new Doc.Nothing()), "done");
    }
    assertThat(look("/v1/jobs").path("jobs")).hasSize(Jobs.KEPT);
    assertThat(rig.unix().get(first).status()).isEqualTo(404);
  }

  @Test
  void scheduledWorkIsOneJobThatCanBeFollowedAndCancelled() throws Exception {
    Jobs jobs = rig.server().jobs();
    assertThat(jobs.<String>run("app.update", "wiki", progress -> "last night"))
        .isEqualTo("last night");
    Function<Progress, String> backup =
        progress -> {
          progress.report("save", 1, 2);
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
          throw new IllegalStateException("interrupted");
        };
    CompletableFuture<String> night =
        CompletableFuture.supplyAsync(
            () ->
                jobs.run(
                    "app.update", "wiki", progress -> jobs.run("backup.create", "wiki", backup)));
    await().until(() -> look("/v1/jobs").at("/jobs/0/step").asText().equals("save"));
    assertThat(jobs.list()).extracting(job -> job.by()).containsExactly("automatic");

    String id = jobs.cancel(jobs.list().get(0).id()).id();

    assertThatThrownBy(night::join).hasMessageContaining("It was cancelled");
    assertThat(look("/v1/jobs/" + id).path("state").asText()).isEqualTo("cancelled");
  }
}
