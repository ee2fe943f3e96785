package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.services.spi.RunMode;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class HostedModuleTest {
  private final Semaphore mayStart = new Semaphore(0);
  private final HostedModule<?, ?> module =
      new HostedModule<>(
          new EchoModule(),
          config -> {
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
}
