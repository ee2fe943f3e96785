package community.cloudy.containers.stacks.model;

import community.cloudy.base.Message;
import community.cloudy.containers.Links;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.Deployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the model of a project's files with its containers. No label tells of profiles or of the
 * shell's variables, so only this finds what applying the files would lose.
 */
public record ModelComparison(String stack, Yaml.Fields run) {
  /** Returns how a container differs from its service. Names no values: they may be passwords. */
  public List<Message> differences(ContainerDetail made) {
    String name = made.summary().labels().getOrDefault(ComposeLabels.SERVICE, "");
    if (!Deployment.expected(run).contains(name)) {
      return List.of(Message.of("adopt-service-dropped", name));
    }
    Yaml.Fields service = run.object("services").object(name);
    List<Message> found = new ArrayList<>();
    String image = made.summary().image();
    // The engine gives an id instead once the name belongs to a newer image.
    if (!image.matches("(sha256:)?[0-9a-f]{12,64}")
        && !service.text("image").orElse(image).equals(image)) {
      found.add(Message.of("adopt-image-differs", name, image));
    }
    Yaml.Fields variables = service.object("environment");
    for (String key : variables.fields().keySet()) {
      String value = made.program().environment().getOrDefault(key, "");
      if (!variables.text(key).orElse("").equals(value)) {
        found.add(Message.of("adopt-variable-differs", name, key));
      }
    }
    mounts(service)
        .filter(mount -> !mount.source().isEmpty() && !has(made, mount))
        .forEach(mount -> found.add(Message.of("adopt-mount-differs", name, mount.target())));
    return found;
  }

  private static Stream<Mount> mounts(Yaml.Fields service) {
    return service.get("volumes").orElse(null) instanceof Yaml.Items all
        ? all.items().stream().map(Mount::of).flatMap(Optional::stream)
        : Stream.empty();
  }

  private boolean has(ContainerDetail made, Mount wanted) {
    String source =
        wanted.kind().equals("volume")
            ? run.object("volumes")
                .object(wanted.source())
                .text("name")
                .orElse(stack + "_" + wanted.source())
            : wanted.source();
    return made.mounts().stream()
        .anyMatch(
            it ->
                Path.of(it.target()).normalize().equals(Path.of(wanted.target()).normalize())
                    && real(it.source()).equals(real(source)));
  }

  private static String real(String source) {
    return source.startsWith("/") ? Links.follow(Path.of(source)).toString() : source;
  }
}
