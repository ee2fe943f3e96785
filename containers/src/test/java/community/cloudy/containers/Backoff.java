package community.cloudy.containers;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has tests that wait ask ever more seldom. A question is often a command, and ten a second take
 * the processor from what is waited for. JUnit finds this in every module that has these tests'
 * jar.
 */
public final class Backoff implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultPollInterval(
        (count, before) -> Duration.ofMillis(Math.min(100 + 20L * count, 1500)));
  }
}
