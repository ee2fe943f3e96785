package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Copies on a NAS, which is a server for SFTP here. */
@Timeout(600)
final class AddressIT extends AtticAndCellar {
  private static final String COPIED_THERE = "nas: has copies of all backups";

  private Path nas;
  private int sftp;
  private String address;
  private Optional<Process> server = Optional.empty();

  @BeforeEach
  void switchOn() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/rclone")), "needs rclone");
    nas = Files.createDirectory(folder.resolve("nas"));
    sftp = Ports.free();
    Process obscure = rclone("obscure", "secret");
    String password =
        new String(obscure.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    address =
        "rclone::sftp,host=127.0.0.1,port=%d,user=maria,pass=%s:backups".formatted(sftp, password);
    serve();
  }

  private Process rclone(String... arguments) throws Exception {
    List<String> argv = new ArrayList<>(List.of("/usr/bin/rclone"));
    argv.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(argv).redirectError(folder.resolve("rclone.log").toFile());
    builder.environment().put("HOME", folder.toString());
    return builder.start();
  }

  private void serve() throws Exception {
    Process started =
        rclone(
            "serve",
            "sftp",
            nas.toString(),
            "--addr=127.0.0.1:" + sftp,
            "--user=maria",
            "--pass=secret");
    server = Optional.of(started);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.readString(folder.resolve("rclone.log")).contains("listening"));
  }

  @AfterEach
  void switchOff() throws Exception {
    if (server.isPresent()) {
      server.get().destroyForcibly().waitFor();
    }
  }

  @Test
  void anAddressHasTheSameCopiesAsANeighbour() throws Exception {
    servesAsANeighbourDoes("nas", address);

    assertThat(nas.resolve("backups/cloudy-copies")).isDirectory();
  }

  @Test
  void anAddressThatDoesNotAnswerIsToldAndUsedAgain() throws Exception {
    archives.save("wiki", FIRST, photos(MIB));
    addPrepared("nas", address);
    assertThat(done(copies.now())).isEqualTo(COPIED_THERE);
    switchOff();
    archives.save("wiki", FIRST.plus(Duration.ofDays(1)), photos(2 * MIB));

    assertThat(done(copies.now())).contains("connection refused");
    assertThatThrownBy(() -> copies.add("other", address))
        .hasMessageStartingWith("Could not use rclone::sftp");

    serve();
    assertThat(done(copies.now())).isEqualTo(COPIED_THERE);
    assertThat(held("wiki").bytes()).isEqualTo(2 * MIB);
  }
}
