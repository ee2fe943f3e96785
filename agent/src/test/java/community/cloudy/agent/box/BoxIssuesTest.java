package community.cloudy.agent.box;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.Issue;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BoxIssuesTest {
  @TempDir private Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private BoxIssues issues() {
    return new BoxIssues(new RootService(root), root);
  }

  private List<String> codes(String address) {
    return issues().at(Hosts.address(address), Instant.EPOCH).stream().map(Issue::code).toList();
  }

  @Test
  void reportsWhatRootFoundOnlyWhileCareIsOn() throws IOException {
    write("run/reboot-required", "");
    write(
        "var/lib/cloudy-box/health.json",
        "{\"a\": {\"health\": \"worn\"}, \"b\": {\"health\": \"ok\"}}");
    write("var/lib/cloudy-box/failure.json", "{\"detail\": \"dpkg\"}");
    assertThat(codes("203.0.113.7")).isEmpty();
    write("run/cloudy-box.sock", "");
    assertThat(codes("203.0.113.7"))
        .containsExactly("box-disk-worn", "box-reboot-needed", "box-failed");
  }

  @Test
  void warnsOnlyTheAgentThatAnUpgradeLeftRunning() throws IOException {
    long own = ProcessHandle.current().pid();
    write("run/cloudy-agent-outdated", own + "\n");
    assertThat(codes("203.0.113.7")).containsExactly("box-agent-outdated");
    write("run/cloudy-agent-outdated", own + "0\n");
    assertThat(codes("203.0.113.7")).isEmpty();
  }

  @Test
  void tellsHeatAndADiskThatIsGoneFromWear() throws IOException {
    write("run/cloudy-box.sock", "");
    write(
        "var/lib/cloudy-box/health.json",
        "{\"a\": {\"health\": \"hot\"}, \"b\": {\"health\": \"worn\", \"gone\": true}}");
    assertThat(codes("203.0.113.7")).containsExactly("box-disk-hot", "box-disk-gone");
  }

  @Test
  void reportsADiskThatDidNotMountAlsoWithoutBoxCare() throws IOException {
    write("run/cloudy-unmounted-sdb1", "Photos\nunknown filesystem type 'apfs'\n");
    assertThat(codes("203.0.113.7")).containsExactly("box-disk-unmounted");
  }

  @Test
  void warnsOfAChangedAddressUntilItIsAccepted() throws IOException {
    write("run/cloudy-box.sock", "");
    for (String address : List.of("127.0.0.1", "203.0.113.7", "127.0.0.1")) {
      assertThat(codes(address)).isEmpty();
    }
    assertThat(codes("203.0.113.8")).containsExactly("box-address-changed");
    assertThat(codes("203.0.113.8")).containsExactly("box-address-changed");
    issues().accept(Hosts.address("203.0.113.8"));
    assertThat(codes("203.0.113.8")).isEmpty();
  }
}
