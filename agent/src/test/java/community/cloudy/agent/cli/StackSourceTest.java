package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StackSourceTest {
  private static final Map<String, String> FILES =
      Map.of(
          "docker-compose.yml",
          "services: {}",
          "conf/app.conf",
          "a=1",
          ".git/config",
          "x",
          ".env",
          "");

  @TempDir Path folder;

  private static StackSource read(Path source) {
    return new StackSource("s", source, Map.of(), Map.of(), List.of());
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    Files.writeString(folder.resolve(name), text);
  }

  private void writeMany(String within) throws IOException {
    for (int i = 0; i < 70; i++) {
      write(within + "/" + i, "page " + i);
    }
  }

  private void isWhole(Path source) {
    Map<String, byte[]> files = read(source).files();

    assertThat(files).containsOnlyKeys(".env", "compose.yaml", "conf/app.conf");
    assertThat(files.get("compose.yaml")).asString().isEqualTo("services: {}");
  }

  @Test
  void namesAFileThatIsTooLarge() throws IOException {
    write("compose.yaml", "#".repeat(512 * 1024 + 1));

    assertThatThrownBy(() -> read(folder))
        .hasMessage("A file of a stack has at most 512 kB. Shorten compose.yaml.");
  }

  @Test
  void takesAFolder() throws IOException {
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.resolveSibling("."));
      Files.writeString(path, file.getValue());
    }

    isWhole(folder);
  }

  @Test
  void takesAnArchiveWithAllInOneFolder() throws IOException {
    Path zip = folder.resolve("main.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Map.Entry<String, String> file : FILES.entrySet()) {
        out.putNextEntry(new ZipEntry("notes-main/" + file.getKey()));
        out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }

    isWhole(zip);
  }

  @Test
  void saysToSaveAPipedArchiveFirst() throws Exception {
    Path pipe = folder.resolve("pipe");
    Exec.run("mkfifo", pipe.toString());
    // Opening a pipe without a writer would block.
    try (RandomAccessFile writer = new RandomAccessFile(pipe.toFile(), "rw")) {
      writer.write(new byte[100]);
      assertThatThrownBy(() -> read(pipe)).hasMessageContaining("Save the archive as a file");
    }
  }

  @Test
  void takesACompressedTar() throws IOException {
    Path tar = folder.resolve("notes.tgz");
    try (OutputStream file = Files.newOutputStream(tar);
        TarArchiveOutputStream out = new TarArchiveOutputStream(new GZIPOutputStream(file))) {
      for (Map.Entry<String, String> one : FILES.entrySet()) {
        byte[] bytes = one.getValue().getBytes(StandardCharsets.UTF_8);
        TarArchiveEntry entry = new TarArchiveEntry("./" + one.getKey());
        entry.setSize(bytes.length);
        out.putArchiveEntry(entry);
        out.write(bytes);
        out.closeArchiveEntry();
      }
    }

    isWhole(tar);
  }

  @Test
  void takesOfALargeFolderWhatTheFileNeeds() throws IOException {
    write(
        "compose.yaml",
        """
        include: [db/more.yaml]
        x-all: &all {env_file: all.env}
        services:
          a:
            <<: *all
            build: {context: image, dockerfile: ../Appfile}
            volumes: ["${CONF}:/conf", "$PWD/$SITE:/www", "docs:/docs", "/:/host", "/opt/x/Caddyfile:/c"]
        secrets: {key: {file: key.pem}}
        """);
    write(".env", "CONF=./conf\nSITE=docs");
    write("db/more.yaml", "services: {b: {volumes: [{type: bind, source: ./$I, target: /i}]}}");
    write("db/.env", "I=init");
    String[] needed = {
      "all.env", "image/a/b", "Appfile", "conf/x", "site/x", "Caddyfile", "key.pem", "db/init/x"
    };
    for (String name : needed) {
      write(name, "");
    }
    write("conference/x", "");
    writeMany("docs");

    StackSource source = new StackSource("s", folder, Map.of(), Map.of("SITE", "site"), List.of());

    assertThat(source.files()).containsKeys(needed).hasSize(needed.length + 4);
    assertThat(source.unneeded()).isEqualTo(71);
    assertThat(source.toUpload()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "volumes: [./www:/w] | 70",
        "volumes: [.:/w] | 70",
        "volumes: [$UNSET:/w] | 70",
        "build: ./$UNSET | 70",
        "build: {} | 70",
        "environment: [A=$UNSET] | 0",
        "volumes: [broken | 0"
      })
  void uploadsWhatMayBeNeededAndIsTooMuchForARequest(String service, int count) throws IOException {
    write("compose.yaml", "services:\n  a:\n    " + service);
    writeMany("www");

    assertThat(read(folder).toUpload()).isEqualTo(count);
    assertThat(read(folder).files()).containsOnlyKeys("compose.yaml");
  }

  @Test
  void takesNoLinkOfALargeTarForAnEmptyFile() throws Exception {
    write("app/compose.yaml", "services: {a: {volumes: ['./www:/w']}}");
    writeMany("app/www");
    Files.createSymbolicLink(folder.resolve("app/www/index"), Path.of("1"));
    Exec.run("tar", "-C", folder.toString(), "-cf", folder + "/app.tar", "app");

    assertThat(read(folder.resolve("app")).toUpload()).isEqualTo(71);
    assertThatThrownBy(() -> read(folder.resolve("app.tar")))
        .hasMessageContaining("www/index is a link");
  }

  @Test
  void namesTheLargestOfTooMuch() throws IOException {
    write("compose.yaml", "services: {a: {volumes: ['.:/films']}}");
    for (int i = 1; i <= 9; i++) {
      try (RandomAccessFile film = new RandomAccessFile(folder + "/film" + i, "rw")) {
        film.setLength((30L + i) << 20);
      }
    }

    assertThatThrownBy(() -> read(folder))
        .hasMessageContaining("needs 9 files of 315.0 MiB")
        .hasMessageContaining("film9 (39.0 MiB), film8");
  }

  @Test
  void saysWhatIsMissing() {
    assertThatThrownBy(() -> read(folder)).hasMessageContaining("no compose.yaml");
    assertThatThrownBy(() -> read(folder.resolve("none.zip"))).hasMessageContaining("no such file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zip", "tar"})
  void refusesALinkOfASmallArchiveOnlyIfItIsNeeded(String format) throws Exception {
    write("app/compose.yaml", "services: {a: {volumes: ['./www:/w']}}");
    write("app/www/1", "one");
    Files.createSymbolicLink(folder.resolve("app/README"), Path.of("www/1"));
    assertThat(read(archived(format)).files()).containsOnlyKeys("compose.yaml", "www/1");

    Files.createSymbolicLink(folder.resolve("app/www/index"), Path.of("1"));
    assertThatThrownBy(() -> read(archived(format))).hasMessageContaining("www/index is a link");
  }

  private Path archived(String format) throws Exception {
    Path archive = folder.resolve("app." + format);
    String script =
        "cd \"$0\" && git init -q && git add . && git archive -o \"$1\" $(git write-tree)";
    Exec.run("sh", "-c", script, folder + "/app", archive.toString());
    return archive;
  }
}
