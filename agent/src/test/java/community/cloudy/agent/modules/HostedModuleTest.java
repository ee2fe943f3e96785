package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.base.TaskQueue;
import community.cloudy.services.spi.RunMode;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostedModuleTest {
  private final Semaphore mayStart = new Semaphore(0);
  private final HostedModule<?, ?> module =
      new HostedModule<>(
          new EchoModule(),
          "echo",
          (config, workers) -> {
            mayStart.acquireUninterruptibly();
            return null;
          },
          new CommunityNetworks(List.of(), InetAddress::getLoopbackAddress),
          InstantSource.system());

  private FutureTask<List<String>> askWhileStarting(String word) {
    ModuleConfig config =
        new ModuleConfig(true, RunMode.EXTERNAL, true, new EchoModule.Words(word, List.of()));
    new Thread(() -> module.apply(Optional.of(config))).start();
    await().until(mayStart::hasQueuedThreads);
    FutureTask<List<String>> answer = new FutureTask<>(() -> module.log(1));
    Thread asking = new Thread(answer);
    asking.start();
    await().until(() -> answer.isDone() || asking.getState() == Thread.State.TIMED_WAITING);
    mayStart.release();
    return answer;
  }

  @Test
  void aRequestWaitsForAModuleThatIsStarting() throws Exception {
    assertThat(askWhileStarting("hello").get()).containsExactly("said hello");
  }

  @Test
  void aRequestThatWaitedIsToldWhyTheStartFailed() {
    assertThatThrownBy(askWhileStarting("bad")::get).hasMessageContaining("it is a bad word");
  }

  @Test
  void aPluginThatNeedsARemovedClassIsToldToBeRebuilt() {
    assertThatThrownBy(askWhileStarting("outdated")::get)
        .hasMessageContainingAll("another version of Cloudy", "community/cloudy/Gone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "close", "bad"})
  void workThatAModuleForgetsEndsWithItsStopOrFailedStart(String word) {
    List<String> events = new CopyOnWriteArrayList<>();
    List<Runnable> late = new ArrayList<>();
    Semaphore begun = new Semaphore(0);
    Runnable task =
        () -> {
          begun.release();
          try {
            new Semaphore(0).acquire();
          } catch (InterruptedException e) {
            events.add("ended");
          }
        };
    try (TaskQueue shared = TaskQueue.serial("modules")) {
      HostedModule<?, ?> forgetful =
          new HostedModule<>(
              new EchoModule(),
              "echo",
              (config, workers) -> {
                workers.queue("own").execute(task);
                shared.execute(workers.tracked(task));
                var unused = workers.register(() -> events.add("cancelled"));
                late.add(workers.tracked(() -> events.add("late")));
                begun.acquireUninterruptibly(2);
                return null;
              },
              new CommunityNetworks(List.of(), InetAddress::getLoopbackAddress),
              InstantSource.system());

      forgetful.apply(
          Optional.of(
              new ModuleConfig(
                  true, RunMode.EXTERNAL, true, new EchoModule.Words(word, List.of()))));
      if (word.equals("stop")) {
        forgetful.stop();
      } else if (word.equals("close")) {
        forgetful.close();
      }
      late.forEach(Runnable::run);

      assertThat(events).containsExactly("cancelled", "ended", "ended");
    }
  }
}
