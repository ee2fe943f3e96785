package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.CatalogueSigner;
import community.cloudy.containers.apps.NewerTags;
import community.cloudy.containers.apps.ShippedApps;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.stores.Imported;
import community.cloudy.containers.stores.StoreReading;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Keeps this node's catalogues of apps, and makes ones for others. */
@Command(
    name = "catalogue",
    description = "Manages, creates and signs app catalogues.",
    synopsisSubcommandLabel = "COMMAND")
final class CatalogueCommand implements Runnable {
  private static final String PATH = "/v1/catalogues";

  private final Cloudy cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  CatalogueCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy catalogue ls");
  }

  @Command(name = "ls", aliases = "list", description = "Lists the catalogues of this node.")
  void list() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "NAME", "VERSION", "EXPIRES", "APPS", "SOURCE");
    for (JsonNode one : answer.path("catalogues")) {
      table.add(
          one.path("name").asText(),
          one.has("fetched")
              ? one.path("fetched").asText().substring(0, 10)
              : one.path("version").asText(),
          one.path("expires").asText("never"),
          one.path("apps").asText(),
          one.path("source").asText());
    }
    table.print();
  }

  @Command(name = "show", description = "Shows a catalogue and any apps skipped on import.")
  void show(@Parameters(paramLabel = "NAME", description = "The catalogue's name.") String name) {
    JsonNode one = cloudy.client().get(new RequestPath(PATH).at(name).toString());
    cloudy.say(
        "%s: %s apps, from %s"
            .formatted(name, one.path("apps").asText(), one.path("source").asText()));
    if (!one.path("problems").isEmpty()) {
      Table table = cloudy.table(one, "LEFT OUT", "WHY");
      one.path("problems")
          .forEach(it -> table.add(it.path("app").asText(), it.path("reason").asText()));
      table.print();
    }
  }

  @Command(
      name = "add",
      description =
          "Adds a signed catalogue, or imports a CasaOS, Portainer, Runtipi, Umbrel or Compose store.")
  void add(
      @Parameters(
              paramLabel = "SOURCE",
              description =
                  "The URL of a repository, archive, list or catalogue, or a path on the node.")
          String source,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "The local name of an imported store.")
          Optional<String> name) {
    ObjectNode body = Json.object().put("source", placed(source));
    name.ifPresent(text -> body.put("name", text));
    JsonNode answer = cloudy.client().post(PATH, body);
    taken(new FollowedJob(cloudy).await(answer));
  }

  /** A path is one of where the command runs; the node needs it whole. */
  private static String placed(String source) {
    return source.contains("://") || !Files.exists(Path.of(source))
        ? source
        : Path.of(source).toAbsolutePath().normalize().toString();
  }

  @Command(name = "refresh", description = "Checks for a newer version of a catalogue.")
  void refresh(
      @Parameters(paramLabel = "NAME", description = "The catalogue's name.") String name) {
    String path = new RequestPath(PATH).at(name) + "/refresh";
    taken(new FollowedJob(cloudy).await(cloudy.client().post(path, Json.object())));
  }

  private void taken(JsonNode job) {
    JsonNode result = job.path("result");
    String name = result.path("name").asText();
    String apps = result.path("apps").asText();
    if (result.path("signed").asBoolean(true)) {
      cloudy.print(
          job,
          "The catalogue %s is installed: version %s, with %s apps."
              .formatted(name, result.path("version").asText(), apps));
    } else {
      int leftOut = result.path("left_out").asInt();
      cloudy.print(
          job,
          "The store %s is installed, with %s apps.".formatted(name, apps)
              + (leftOut > 0
                  ? " %d could not be read: cloudy catalogue show %s".formatted(leftOut, name)
                  : ""));
    }
  }

  @Command(
      name = "rm",
      aliases = "remove",
      description = "Removes a catalogue and keeps the apps installed from it.")
  void remove(@Parameters(paramLabel = "NAME", description = "The catalogue's name.") String name) {
    JsonNode answer = cloudy.client().delete(new RequestPath(PATH).at(name).toString());
    cloudy.print(answer, "Removed the catalogue " + name + ".");
  }

  @Command(name = "check", description = "Validates the app in a folder.")
  void check(@Parameters(paramLabel = "FOLDER", description = "The app's folder.") Path folder) {
    App app = local(() -> AppFolder.read(folder).app());
    cloudy.print(
        Json.object().put("id", app.id().toString()).put("version", app.version()),
        "The app " + app.id() + " " + app.version() + " is valid.");
  }

  @Command(
      name = "import",
      description =
          "Converts a Compose file, a legacy Cloudy template or a store's app folder to an app.")
  void importTemplate(
      @Parameters(paramLabel = "FILE", description = "The file or folder to convert.") Path file,
      @Parameters(paramLabel = "FOLDER", description = "The folder to write the app into.")
          Path folder) {
    Imported imported = local(() -> StoreReading.one(file));
    local(
        () -> {
          Files.createDirectories(folder);
          for (Map.Entry<String, byte[]> one : imported.folder().files().entrySet()) {
            // What somebody has written there already is not ours to replace.
            Files.write(
                folder.resolve(one.getKey()), one.getValue(), StandardOpenOption.CREATE_NEW);
          }
          return folder;
        });
    imported.notes().forEach(note -> cloudy.err().println(note));
    cloudy.print(
        Json.object().put("folder", folder.toString()),
        "The app is in " + folder + ". Read it before you sign or install it.");
  }

  @Command(
      name = "outdated",
      description = "Lists newer image tags for the bundled apps, or for the apps in some folders.")
  void outdated(
      @Parameters(paramLabel = "FOLDER", arity = "0..*", description = "An app's folder.")
          @Nullable List<Path> folders,
      @Option(
              names = "--registry",
              paramLabel = "URL",
              description = "Asks this registry or mirror for all images.")
          Optional<URI> registry) {
    Collection<AppFolder> apps =
        folders == null
            ? ShippedApps.all().values()
            : local(() -> folders.stream().map(AppFolder::read).toList());
    ObjectNode answer = Json.object();
    ArrayNode images = answer.putArray("images");
    for (AppFolder app : apps) {
      for (String image : new LinkedHashSet<>(app.images().values())) {
        ObjectNode row =
            images.addObject().put("app", local(app::app).id().value()).put("image", image);
        try {
          NewerTags.of(ImageReference.parse(image), registry).forEach(row.putArray("newer")::add);
        } catch (IOException | EngineException e) {
          row.put("problem", "unknown: " + Printable.of(String.valueOf(e.getMessage())));
        }
      }
    }
    Table table = cloudy.table(answer, "APP", "IMAGE", "NEWER");
    for (JsonNode row : images) {
      String newer =
          String.join(" ", row.path("newer").valueStream().map(JsonNode::asText).toList());
      table.add(
          row.path("app").asText(),
          row.path("image").asText(),
          row.path("problem").asText(newer.isEmpty() ? "none" : newer));
    }
    table.print();
    if (images.findValue("problem") != null) {
      throw new CliException(Cloudy.FAILED, "Some images could not be checked.");
    }
  }

  @Command(name = "key", description = "Generates a signing key and prints its public key.")
  void key(
      @Parameters(paramLabel = "FILE", description = "A new file for the private key.") Path file) {
    String key = local(() -> SigningKey.create(file));
    cloudy.print(Json.object().put("public_key", key), key);
  }

  @Command(name = "sign", description = "Indexes and signs the apps in a folder.")
  void sign(
      @Parameters(paramLabel = "FOLDER", description = "The catalogue's folder.") Path folder,
      @Option(
              names = "--key",
              paramLabel = "FILE",
              required = true,
              description = "The private key, as made by cloudy catalogue key.")
          Path key,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              required = true,
              description = "The catalogue's name.")
          String name,
      @Option(
              names = "--version",
              paramLabel = "NUMBER",
              required = true,
              description = "The catalogue version; must increase each time.")
          long version,
      @Option(
              names = "--days",
              paramLabel = "NUMBER",
              defaultValue = "90",
              description = "Days until it expires (default: ${DEFAULT-VALUE}).")
          int days) {
    local(
        () -> {
          Instant expires = Instant.now().plus(Duration.ofDays(days));
          CatalogueSigner.sign(folder, name, version, expires, SigningKey.read(key));
          return folder;
        });
    cloudy.print(
        Json.object().put("name", name).put("version", version),
        "The catalogue " + name + " is signed, version " + version + ".");
  }

  /** Work on files of whoever runs this. */
  private interface Work<T> {
    T run() throws IOException;
  }

  private static <T> T local(Work<T> work) {
    try {
      return work.run();
    } catch (AppException e) {
      throw new CliException(Cloudy.FAILED, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      String what = e instanceof FileSystemException file ? file.getFile() : "the file";
      throw new CliException(Cloudy.FAILED, "Could not use " + what + ": " + FileTrouble.of(e));
    }
  }
}
