package community.cloudy.services.graphs;

import community.cloudy.base.SafeFile;
import community.cloudy.services.graphs.settings.CredentialSettings;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The communities that people have typed, each in a file that the agent alone can read. */
final class Communities {
  private static final int MAX_SECRET = 1024;
  private static final int SNMP_PORT = 161;

  private final Path folder;

  /**
   * A credential with a community.
   *
   * @param file where it lies, if the settings do not have that credential yet
   */
  record Kept(String name, Optional<Path> file) {}

  Communities(Path folder) {
    this.folder = folder;
  }

  /** Returns the credential for a community: one of those there are, or else a new one. */
  synchronized Kept keep(String community, List<CredentialSettings> credentials)
      throws IOException {
    for (CredentialSettings known : credentials) {
      if (known.version().equals("2c")
          && known.port() == SNMP_PORT
          && known
              .communityFile()
              .map(file -> holds(file, community))
              .orElse(community.equals("public"))) {
        return new Kept(known.name(), Optional.empty());
      }
    }
    SafeFile.createFolder(folder);
    for (int number = 1; ; number++) {
      String name = "community-" + number;
      Path file = folder.resolve(name);
      if (credentials.stream().noneMatch(known -> known.name().equals(name))
          && (!Files.exists(file) || holds(file, community))) {
        SafeFile.write(file, (community + "\n").getBytes(StandardCharsets.UTF_8), "rw-------");
        return new Kept(name, Optional.of(file));
      }
    }
  }

  private static boolean holds(Path file, String community) {
    try {
      return TextFile.decode(SafeFile.read(file, MAX_SECRET)).stripTrailing().equals(community);
    } catch (IOException e) {
      return false; // Whoever is asked with it says why.
    }
  }
}
