package community.cloudy.containers.stacks.deploy;

import community.cloudy.containers.policy.Yaml;
import java.util.List;
import java.util.Set;

/** The services of a Compose model. */
public final class ServiceNames {
  private ServiceNames() {}

  public static Set<String> all(Yaml.Fields model) {
    return model.object("services").fields().keySet();
  }

  /** Returns those that get containers: not those of an inactive profile, or scaled to zero. */
  public static List<String> expected(Yaml.Fields model) {
    Yaml.Fields services = model.object("services");
    return all(model).stream()
        .filter(name -> services.object(name).get("profiles").isEmpty())
        .filter(name -> !services.object(name).text("scale").orElse("1").equals("0"))
        .toList();
  }
}
