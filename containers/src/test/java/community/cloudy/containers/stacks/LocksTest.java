package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class LocksTest {
  private final Locks locks = new Locks();

  private void elsewhere(String name) {
    CompletableFuture.runAsync(() -> locks.run(name, () -> {})).join();
  }

  @Test
  void refusesWhileAnotherThreadIsAtIt() {
    locks.run(
        "s",
        () ->
            assertThatThrownBy(() -> elsewhere("s"))
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                    StackException.class,
                    e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.STACK_BUSY)));
  }

  @Test
  void whatBringsStacksBackWaitsForOthers() throws Exception {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    List<String> done = Collections.synchronizedList(new ArrayList<>());
    Runnable save =
        () -> {
          begun.complete(null);
          end.join();
          done.add("saved");
        };
    CompletableFuture<Void> saving = CompletableFuture.runAsync(() -> locks.run("s", save));
    begun.join();
    Thread back = new Thread(() -> locks.runAfterOthers("s", () -> done.add("back")));
    back.start();
    await().until(() -> back.getState() == Thread.State.WAITING);
    end.complete(null);
    back.join();
    saving.join();

    assertThat(done).containsExactly("saved", "back");
  }

  @Test
  void leavesOtherStacksAlone() {
    locks.run("s", () -> elsewhere("t"));
  }

  @Test
  void whatAThreadBeginsWithinIsPartOfItsWork() {
    locks.run(
        "s",
        () -> {
          locks.run("s", () -> {});
          assertThatThrownBy(() -> elsewhere("s")).hasMessageContaining("Wait for its end");
        });
    elsewhere("s");
  }

  @Test
  void whatFailsLetsGo() {
    assertThatThrownBy(
            () ->
                locks.run(
                    "s",
                    () -> {
                      throw new IllegalStateException("no");
                    }))
        .hasMessage("no");
    elsewhere("s");
  }

  @Test
  void whoeverTakesAStackEndsWhatMayBeEnded() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    Thread other =
        new Thread(
            () ->
                locks.runEndable(
                    "s",
                    () -> {
                      begun.countDown();
                      try {
                        new CountDownLatch(1).await();
                      } catch (InterruptedException e) {
                        ended.set(true);
                      }
                    }));
    other.start();
    begun.await();
    assertThatThrownBy(() -> locks.run("s", () -> {})).hasMessageContaining("Wait for its end");

    locks.take("s", () -> assertThat(ended).isTrue());

    other.join();
  }

  /** Another thread, at a stack until it is interrupted; it says then what it was told. */
  private Thread watcher(CountDownLatch begun, AtomicBoolean ended, boolean worksOn) {
    Thread other =
        new Thread(
            () ->
                locks.runEndable(
                    "s",
                    () -> {
                      Progress progress = locks.yielding("s", Progress.NONE);
                      progress.ready();
                      if (worksOn) {
                        progress.report("take it back", 0, Progress.UNKNOWN);
                      }
                      begun.countDown();
                      try {
                        new CountDownLatch(1).await();
                      } catch (InterruptedException e) {
                        ended.set(true);
                      }
                    }));
    other.start();
    return other;
  }

  @Test
  void onlyPeopleEndWhatIsWatched() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    Thread other = watcher(begun, ended, false);
    begun.await();

    assertThatThrownBy(() -> locks.runBesides("s", false, () -> {}))
        .hasMessageContaining("Wait for its end");
    assertThat(ended).isFalse();

    locks.run("s", () -> assertThat(ended).isTrue());
    other.join();
  }

  @Test
  void whatGoesOnAfterWatchingIsEndedByNobody() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    Thread other = watcher(begun, ended, true);
    begun.await();

    assertThatThrownBy(() -> locks.run("s", () -> {})).hasMessageContaining("Wait for its end");

    assertThat(ended).isFalse();
    other.interrupt();
    other.join();
  }

  @Test
  void whoComesDuringABackupCanWaitForItsEndButNotForEver() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    Runnable backup =
        () -> {
          locks.backsUp("s");
          begun.countDown();
          assertThatCode(end::await).doesNotThrowAnyException();
        };
    CompletableFuture<Void> saving = CompletableFuture.runAsync(() -> locks.run("s", backup));
    begun.await();

    assertThat(locks.isBackedUp("s")).isTrue();
    assertThatThrownBy(() -> locks.awaitBackup("s", Duration.ofMillis(1)))
        .hasMessageContaining("still being backed up");
    Thread next =
        new Thread(
            () -> {
              locks.awaitBackup("s", Duration.ofMinutes(5));
              locks.run("s", () -> {});
            });
    next.start();
    await().until(() -> next.getState() == Thread.State.TIMED_WAITING);
    end.countDown();
    next.join();
    saving.join();
    assertThat(locks.isBackedUp("s")).isFalse();
  }
}
