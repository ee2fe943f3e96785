package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Lets a read-only replica reach its single sign-on. Its networks have no default route, so the
 * issuer's name must lead to the node's address in them, which is known only once they exist.
 */
record IssuerRoute(
    Engine engine, String stack, Journal journal, Function<String, Optional<byte[]>> files) {
  private static final Pattern ISSUER =
      Pattern.compile("(?m)^" + StackHooks.ISSUER + "='?https://([a-z0-9.-]+)");

  /** Creates the networks if the stack is such a replica, and returns the model with that name. */
  Yaml.Fields addTo(Yaml.Fields model) {
    Optional<String> host =
        Optional.of(StackFiles.ENV)
            .filter(any -> journal.shown())
            .flatMap(files)
            .flatMap(
                env ->
                    ISSUER.matcher(new String(env, StandardCharsets.UTF_8)).results().findFirst())
            .map(it -> it.group(1));
    if (host.isEmpty()) {
      return model;
    }
    new StackNetworks(engine, stack, model).prepare(() -> {});
    Yaml.Fields services = model.object("services");
    for (String name : ServiceNames.all(model)) {
      Yaml.Fields service = services.object(name);
      Optional<String> gateway =
          StackNetworks.joined(service).stream().findFirst().flatMap(this::gateway);
      if (gateway.isPresent()) {
        Yaml hosts = new Yaml.Items(0, List.of(Yaml.quoted(host.get() + ":" + gateway.get())));
        services = with(services, name, with(service, "extra_hosts", hosts));
      }
    }
    return with(model, "services", services);
  }

  private Optional<String> gateway(String network) {
    return engine.networks().list().stream()
        .filter(it -> it.name().equals(stack + "_" + network))
        .flatMap(Network::gateways)
        .findFirst();
  }

  private static Yaml.Fields with(Yaml.Fields fields, String key, Yaml value) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>(fields.fields());
    all.put(key, new Yaml.Field(0, value));
    return new Yaml.Fields(0, all);
  }
}
