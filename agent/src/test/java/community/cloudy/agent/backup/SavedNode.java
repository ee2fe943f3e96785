package community.cloudy.agent.backup;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of a node with the stack {@code shop}, below {@code folder}, and its backup. */
record SavedNode(Path folder) {
  static final String KEY = "-----BEGIN PRIVATE KEY-----\n-----END PRIVATE KEY-----\n";

  static SavedNode in(Path folder) throws IOException {
    SavedNode node = new SavedNode(folder.toRealPath());
    put(node.config(), "node: {name: attic, data: " + node.state() + "}\n");
    put(node.state("identity/node.key"), KEY);
    put(node.state("identity/node.pub"), "public");
    put(node.state("stacks/.state/no.env"), "");
    put(node.state("stacks/.state/shop/stack.json"), "{\"file\": \"compose.yaml\", \"up\": true}");
    for (String file : List.of("compose.yaml", "conf/shop.ini")) {
      put(node.state("stacks/.state/shop/versions/000001/files/" + file), "as applied");
      put(node.shop(file), "as saved");
    }
    return node;
  }

  static Path put(Path path, String content) throws IOException {
    Files.createDirectories(path.getParent());
    return Files.writeString(path, content);
  }

  Path config() {
    return folder.resolve("box/etc/cloudy.yaml");
  }

  Path state() {
    return folder.resolve("box/state");
  }

  Path state(String path) {
    return state().resolve(path);
  }

  Path shop(String path) {
    return state("stacks/shop").resolve(path);
  }

  Path file() {
    return folder.resolve("node.tar.gz");
  }

  /** Writes the backup, and returns what was said. */
  List<String> save() throws IOException {
    var read = new ConfigFiles(Optional.of(config()), List.of()).load();
    Saved saved = NodeBackup.of(read, config(), "0.1.0", Clock.systemUTC());
    List<String> notes = new ArrayList<>();
    NodeBackup.write(read, saved, file(), note -> notes.add(note.toString()));
    return notes;
  }

  void saveAsReleased() throws IOException {
    OldBackup.write(file(), config(), state(), entry -> {});
  }

  void loseBox() throws IOException {
    SafeFile.deleteTree(folder.resolve("box"));
  }

  /** Takes the steps of the command. */
  static Saved restore(NodeRestore restore) throws IOException {
    try {
      Saved saved = restore.read();
      restore.place(saved);
      return saved;
    } finally {
      restore.discard();
    }
  }

  /** Restores the backup, and returns what was said. */
  List<String> restore() throws IOException {
    NodeRestore restore = new NodeRestore(file(), config(), state());
    restore(restore);
    return restore.notes().stream().map(Message::toString).toList();
  }
}
