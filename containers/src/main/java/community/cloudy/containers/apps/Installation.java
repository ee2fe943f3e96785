package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A filled-in app: what a stack's folder is to hold.
 *
 * @param files as they came with the app, {@code compose.yaml} and {@code app.yaml} among them
 * @param variables for {@code .env}
 * @param secrets contents of the files beneath {@code secrets/}, by name
 */
public record Installation(
    AppFolder files, Map<String, String> variables, Map<String, String> secrets) {
  /** The folder of the files that hold one secret each. */
  public static final String SECRETS = "secrets";

  static final String ENV = ".env";

  /** Copies the maps, in order. */
  public Installation {
    variables = Collections.unmodifiableMap(new LinkedHashMap<>(variables));
    secrets = Collections.unmodifiableMap(new LinkedHashMap<>(secrets));
  }

  /**
   * Returns this with its web sites' ports for this node alone, so that people reach them by the
   * front door and not around it.
   *
   * @throws AppException if the app has no such port, or needs its number for something else
   */
  Installation behindDoor() {
    Map<String, String> closed = new LinkedHashMap<>(variables);
    for (String field : sitePorts(files.app(), files.text(AppFolder.COMPOSE))) {
      closed.put(
          field, FieldKind.Port.HERE + FieldKind.Port.number(variables.getOrDefault(field, "")));
    }
    return new Installation(files, closed, secrets);
  }

  /** Returns the same of an app that is installed with these files; all else in them stays. */
  static Map<String, byte[]> behindDoor(App app, Map<String, byte[]> files) {
    String env = env(files);
    for (String field :
        sitePorts(
            app,
            new String(
                files.getOrDefault(AppFolder.COMPOSE, new byte[0]), StandardCharsets.UTF_8))) {
      Matcher line =
          Pattern.compile("(?m)^(" + field + "=[\"']?)(?:[0-9.]+:)?([0-9]+[\"']?)\\h*$")
              .matcher(env);
      if (!line.find()) {
        throw openOnly(app, Message.of("env-port-missing", field));
      }
      env = line.replaceAll(found -> found.group(1) + FieldKind.Port.HERE + found.group(2));
    }
    Map<String, byte[]> closed = new TreeMap<>(files);
    closed.put(ENV, utf8(env));
    return closed;
  }

  private static List<String> sitePorts(App app, String compose) {
    List<String> fields =
        app.announces().stream().filter(App.Announced::isSite).map(App.Announced::port).toList();
    for (String field : fields) {
      // Compose takes an address before a port there, and nowhere else.
      String rest = compose.replaceAll("(?:- *|\\[)[\"']?\\$\\{" + field + "}:\\d", "");
      if (rest.matches("(?s).*\\$\\{?" + field + "\\b.*")) {
        throw openOnly(app, Message.of("app-uses-port-otherwise", field));
      }
    }
    if (fields.isEmpty()) {
      throw openOnly(app, Message.of("app-announces-no-site"));
    }
    return fields;
  }

  private static AppException openOnly(App app, Message reason) {
    return new AppException(
        RefusedException.Code.INVALID,
        Message.of("app-not-put-behind-front-door", app.id(), reason));
  }

  /** Returns the text of {@code .env} among a stack's files. */
  static String env(Map<String, byte[]> files) {
    return new String(files.getOrDefault(ENV, new byte[0]), StandardCharsets.UTF_8);
  }

  /** Returns the text of {@code .env}. */
  public String env() {
    return DotEnv.write(variables);
  }

  /**
   * Returns the content of all files, by path.
   *
   * @param before files of a stack: where they hold a secret it stays byte for byte, with the
   *     line's end that an editor wrote
   */
  public Map<String, byte[]> content(Map<String, byte[]> before) {
    Map<String, byte[]> content = new TreeMap<>(files.files());
    content.put(ENV, utf8(env() + SuppliedEnv.carriedOver(env(before), variables.keySet())));
    secrets.forEach(
        (name, value) -> {
          String path = SECRETS + "/" + name;
          byte[] old = before.getOrDefault(path, new byte[0]);
          content.put(path, Field.withoutLineEnd(old).equals(value) ? old : utf8(value));
        });
    return content;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Names what there is; shows no value. */
  @Override
  public String toString() {
    return "Installation[files=%s, variables=%s, secrets=%s]"
        .formatted(files.files().keySet(), variables.keySet(), secrets.keySet());
  }
}
