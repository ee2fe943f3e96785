package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.Grant.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What is otherwise where a Swarm runs a stack. It leaves out much of a Compose file without a
 * word: what a service cannot do without is refused here, and the rest is told.
 */
public final class SwarmRules {
  private static final Set<String> HARMLESS =
      Set.of("false", "default", "bridge", "private", "shareable");
  private static final Set<String> NEEDED =
      Set.of(
          "cgroup",
          "devices",
          "group_add",
          "ipc",
          "network_mode",
          "pid",
          "privileged",
          "userns_mode",
          "uts");
  private static final Set<String> LEFT_OUT =
      Set.of(
          "container_name",
          "cpu_shares",
          "cpuset",
          "depends_on",
          "dns_opt",
          "domainname",
          "links",
          "mac_address",
          "mem_swappiness",
          "memswap_limit",
          "oom_score_adj",
          "platform",
          "security_opt");

  private final Judging judging;

  SwarmRules(Judging judging) {
    this.judging = judging;
  }

  /** Refuses what a service would be another without. */
  void judge(Key key, Yaml.Fields service) {
    for (String name : service.fields().keySet()) {
      boolean harmless = HARMLESS.contains(service.text(name).orElse(""));
      if (NEEDED.contains(name) && service.get(name).isPresent() && !harmless) {
        judging
            .findings()
            .refuse(
                key.then(name),
                Message.of("policy-swarm-unsupported"),
                Message.of("fix-keep-off-swarm"));
      }
    }
    if (service.get("build").isPresent()) {
      judging
          .findings()
          .refuse(
              key.then("build"), Message.of("policy-swarm-build"), Message.of("fix-push-image"));
    }
  }

  /** Returns on which address a port is: all that there are, if an admin allowed that. */
  String address(Key key) {
    String everywhere = "0.0.0.0";
    judging
        .findings()
        .refuseUngranted(key, Message.of("policy-swarm-port"), Kind.ADDRESS, everywhere);
    return everywhere;
  }

  /** Returns a port as a Swarm takes it; how it is published stays as it was written. */
  static Yaml port(Yaml written, Port port) {
    if ((port.published() + port.target()).contains("-")) {
      return Yaml.quoted(port.published() + ":" + port.target() + "/" + port.protocol());
    }
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    fields.put("target", new Yaml.Field(0, Yaml.plain(port.target())));
    if (!port.published().isEmpty()) {
      fields.put("published", new Yaml.Field(0, Yaml.plain(port.published())));
    }
    fields.put("protocol", new Yaml.Field(0, Yaml.quoted(port.protocol())));
    String mode = Yaml.asFields(written).flatMap(it -> it.text("mode")).orElse("ingress");
    fields.put("mode", new Yaml.Field(0, Yaml.quoted(mode)));
    return new Yaml.Fields(0, fields);
  }

  /** Returns the keys of a judged model's services that a Swarm leaves out. */
  public static Set<String> leftOut(Yaml.Fields model) {
    Set<String> keys = new TreeSet<>();
    Yaml.Fields services = model.object("services");
    services
        .fields()
        .keySet()
        .forEach(name -> keys.addAll(services.object(name).fields().keySet()));
    keys.retainAll(LEFT_OUT);
    return keys;
  }
}
