package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Types lines of bash in a folder, as somebody does who sets a thing up by hand. */
record Bash(Path folder) {
  /** Returns what a line prints. */
  String said(String command) throws Exception {
    Path output = Files.createTempFile(folder, "said", "");
    Process process =
        new ProcessBuilder("bash", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(90, TimeUnit.SECONDS)).as(command).isTrue();
    return Files.readString(output).strip();
  }

  /** Starts a program that stays; what it says is in NAME.log. */
  Process start(String name, String command) throws IOException {
    return new ProcessBuilder("bash", "-c", "exec " + command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve(name + ".log").toFile())
        .start();
  }

  /** Makes {@code c.pem}, good for a domain and all names right below it, and its key k.pem. */
  void certificate(String domain) throws Exception {
    said(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -subj"
            + " /CN=given -addext 'subjectAltName=DNS:*.%1$s,DNS:%1$s' -keyout k.pem -out c.pem"
                .formatted(domain));
  }
}
