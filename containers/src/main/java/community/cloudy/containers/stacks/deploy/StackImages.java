package community.cloudy.containers.stacks.deploy;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.TransferMeter;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.engine.ImageApi;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.policy.Yaml;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The images that stacks are made of. */
public final class StackImages {
  private StackImages() {}

  /** Returns the names of those that are not built here. */
  public static Set<String> of(Yaml.Fields model) {
    Yaml.Fields services = model.object("services");
    return services.fields().keySet().stream()
        .map(services::object)
        .flatMap(service -> fetched(service).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Optional<String> fetched(Yaml.Fields service) {
    return service.get("build").isEmpty() ? service.text("image") : Optional.empty();
  }

  public static Image pull(ImageApi images, String name, Progress progress) {
    Progress meter = new TransferMeter(progress);
    return images.pull(
        ImageReference.parse(name),
        p ->
            meter.report(
                Message.of("step-get-image", name, Message.uncoded(p.step())),
                p.done(),
                p.totalIfKnown()));
  }

  /** Tells whether a pull failed at the registry, and not at the engine or by an interrupt. */
  public static boolean isRegistrys(EngineException e) {
    return e.code() == EngineException.Code.REGISTRY || e.code() == EngineException.Code.NOT_FOUND;
  }

  /** Returns a model in which a service is made of {@code image}, and is not built. */
  public static Yaml.Fields using(Yaml.Fields model, String service, String image) {
    Yaml.Fields services = model.object("services");
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(services.object(service).fields());
    fields.remove("build");
    return model.with(
        "services",
        services.with(service, new Yaml.Fields(0, fields).with("image", Yaml.quoted(image))));
  }
}
