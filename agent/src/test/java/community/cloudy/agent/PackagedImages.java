package community.cloudy.agent;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes images of the roots of {@code packaging/test-app-roots}, under the names that templates
 * use.
 */
final class PackagedImages {
  private static final Path ROOTS =
      Path.of(System.getenv().getOrDefault("CLOUDY_ROOTS", "/var/tmp/cloudy-roots"), "apps");
  private static final String REGISTRY = "127.0.0.1:5000/";
  private static final Map<String, String> ROOT_OF =
      Map.of(
          "httpd",
          "apache",
          "forgejo",
          "gitea",
          "eclipse-mosquitto",
          "mosquitto",
          "nextcloud",
          "base",
          "jellyfin",
          "base",
          "paperless-ngx",
          "base",
          "immich-server",
          "base",
          "redis",
          "base");

  /** What an update must reach at least. Distributions are behind the templates. */
  private static final Map<String, String> PACKAGED =
      Map.of(
          "wordpress",
          "6.8",
          "static-site",
          "2.4",
          "mosquitto",
          "2.0",
          "forgejo",
          "1.25",
          "matrix",
          "1.160",
          "dokuwiki",
          "2022.07.31");

  private final AppNode node;
  private final Set<String> made = new HashSet<>();

  PackagedImages(AppNode node) {
    this.node = node;
  }

  /** Returns a template's files. */
  static Map<String, String> files(AppFolder app) {
    Map<String, String> files = new TreeMap<>();
    app.files().keySet().forEach(name -> files.put(name, app.text(name)));
    return files;
  }

  /** Changes a template to expect the packaged version, which for WordPress is Debian's next. */
  static void expectPackaged(String id, Map<String, String> files) {
    if (PACKAGED.containsKey(id)) {
      files.compute(
          "app.yaml",
          (name, text) ->
              text.replaceFirst("at_least: .*", "at_least: '" + PACKAGED.get(id) + "'"));
      files.compute(
          "compose.yaml", (name, text) -> text.replaceFirst("image: wordpress:.*", "$0-next"));
    }
  }

  /**
   * Makes all images of a template, and has it name them in the registry: others go into every
   * backup.
   */
  void makeFor(Map<String, String> files) throws Exception {
    Pattern named = Pattern.compile("(image: |\\{app: \")(?:\\S+/)?(([\\w-]+):v?([\\w.-]+))");
    Matcher image = named.matcher(String.join("\n", files.values()));
    while (image.find()) {
      String name = REGISTRY + image.group(2);
      String kind = image.group(3);
      // WordPress's root was made of Apache's, and a pull of that takes long.
      String root =
          kind.equals("httpd") && made.contains("wordpress")
              ? "wordpress"
              : ROOT_OF.getOrDefault(kind, kind);
      if (made.add(root)) {
        pull(root);
      }
      if (made.add(name)) {
        node.engine.docker(
            "build",
            "-q",
            "--network=none",
            "-t",
            name,
            "--build-arg=ROOT=" + REGISTRY + root,
            "--build-arg=IMAGE=" + kind + " " + image.group(4),
            "--build-arg=ACCOUNT=" + (kind.equals("forgejo") ? "git" : "root"),
            AppNode.RESOURCES.toString());
        node.engine.docker("push", "-q", name);
      }
    }
    files.replaceAll((file, text) -> named.matcher(text).replaceAll("$1" + REGISTRY + "$2"));
  }

  /** Offers the root as it is, because a push would compress it for half a minute. */
  private void pull(String root) throws Exception {
    Path tar = ROOTS.resolve(root + ".tar");
    assumeTrue(Files.exists(tar), "needs packaging/test-app-roots " + root);
    String api = "http://" + REGISTRY + "v2/" + root;
    String layer = offer(root, tar);
    Path config =
        Files.writeString(
            node.folder.resolve(root + ".json"),
            """
        {"architecture": "%s", "os": "linux", "config": {}, "rootfs": {"type": "layers", "diff_ids": ["%s"]}}
        """
                .formatted(AppInstaller.architecture(), layer));
    String type = "application/vnd.docker.distribution.manifest.v2+json";
    String manifest =
        """
        {"schemaVersion": 2, "mediaType": "%s",
         "config": {"mediaType": "application/vnd.docker.container.image.v1+json", "size": %d, "digest": "%s"},
         "layers": [{"mediaType": "application/vnd.docker.image.rootfs.diff.tar.gzip", "size": %d, "digest": "%s"}]}
        """
            .formatted(type, Files.size(config), offer(root, config), Files.size(tar), layer);
    node.engine.inside(
        "curl",
        "-fsS",
        "-XPUT",
        "-H",
        "Content-Type: " + type,
        "-d",
        manifest,
        api + "/manifests/latest");
    // On a busy machine this takes longer than other commands may.
    node.spawn("pull", "docker", "-H", node.engine.host(), "pull", REGISTRY + root).waitFor();
  }

  /** Links a file into the registry's storage: an upload would copy it and hash it again. */
  private String offer(String repository, Path file) throws Exception {
    String hash = Exec.run("openssl", "sha256", "-r", file.toString()).substring(0, 64);
    Path storage = node.folder.resolve("engine/registry/docker/registry/v2");
    Path blob = storage.resolve("blobs/sha256/%s/%s".formatted(hash.substring(0, 2), hash));
    Files.createSymbolicLink(Files.createDirectories(blob).resolve("data"), file.toAbsolutePath());
    Path layer = storage.resolve("repositories/%s/_layers/sha256/%s".formatted(repository, hash));
    Files.writeString(Files.createDirectories(layer).resolve("link"), "sha256:" + hash);
    return "sha256:" + hash;
  }
}
