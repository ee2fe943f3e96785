package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has Prometheus itself judge the rules that come with the package. */
@Tag("graphs")
final class AlertRulesIT {
  private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
  private static final Path RULES = Path.of("../packaging/monitoring/cloudy-alerts.yaml");
  private static final Path CASES = Path.of("src/test/resources/alert-rules.yaml");

  @TempDir private Path folder;

  @BeforeEach
  void needsPromtool() {
    assumeTrue(Files.isExecutable(PROMTOOL), "needs promtool at " + PROMTOOL);
  }

  @Test
  void eachRuleFiresInTroubleAndNoneOnAGoodDay() throws Exception {
    Files.copy(RULES, folder.resolve("rules.yaml"));
    Files.copy(CASES, folder.resolve("cases.yaml"));

    assertThat(new Bash(folder).said(PROMTOOL + " test rules cases.yaml")).contains("SUCCESS");
    assertThat(Files.readString(CASES))
        .contains(
            Pattern.compile("alert: (\\w+)")
                .matcher(Files.readString(RULES))
                .results()
                .map(rule -> "alertname=\"" + rule.group(1) + "\"")
                .toList());
  }

  @Test
  void anAgentTellsWhatTheRulesAskFor() throws Exception {
    String modules = "services: {graphs: {enabled: true, snpservices: {enabled: false}}}";
    try (RunningAgent agent = RunningAgent.embedded(folder, "", modules)) {
      agent.run("announce", "--type", "website", "--name", "Shop", "--port=" + Ports.free());

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () ->
                  assertThat(new Bash(folder).said("curl -sS " + agent.url() + "/metrics"))
                      .contains(
                          "cloudy_service_failing{service=\"website-shop\"} 1",
                          "cloudy_module_ok{module=\"graphs\"} 1",
                          "cloudy_serf_rejections_total{reason=\"malformed\"} 0",
                          "cloudy_disk_free_bytes{disk=\"state\"} "));
    }
  }
}
