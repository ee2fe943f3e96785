package community.cloudy.agent.reload;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.auth.Role;
import community.cloudy.auth.ldap.LdapConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the changes that may take a right away, among the keys that only a start applies. */
final class WithdrawnRights {
  private WithdrawnRights() {}

  /** Returns their keys, sorted. */
  static List<String> between(AgentConfig before, AgentConfig after) {
    Map<String, Boolean> all = new TreeMap<>();
    all.put("api.from_containers", before.api().fromContainers() && !after.api().fromContainers());
    all.put("api.metrics_from", shrinks(before, after, it -> it.api().metricsFrom()));
    all.put("api.trusted_proxies", shrinks(before, after, it -> it.api().trustedProxies()));
    all.put(
        "containers.catalogues.trusted_keys",
        shrinks(before, after, it -> it.containers().apps().trustedKeys()));
    all.put("discovery.revokers", shrinks(before, after, it -> it.discovery().revokers()));
    all.put("discovery.trusted_keys", shrinks(before, after, it -> it.discovery().trustedKeys()));
    all.put("node.networks", shrinks(before, after, it -> it.modules().networks()));
    if (before.gossip().rpc().isPresent()) {
      all.put("gossip.rpc", after.gossip().rpc().isEmpty());
      all.put("gossip.rpc_auth_file", !before.gossip().rpcAuth().equals(after.gossip().rpcAuth()));
    }
    if (before.auth().ldap().isPresent()) {
      // Only the directory knows whom another server, base or filter admits.
      all.put("auth.ldap", !admission(before).equals(admission(after)));
      all.put(
          "auth.offline_may_change",
          before.auth().offlineMayChange() && !after.auth().offlineMayChange());
      for (Role role : Role.values()) {
        all.put(
            "auth.roles." + role.word(),
            shrinks(before, after, it -> it.auth().roles().groups().getOrDefault(role, Set.of())));
      }
    }
    all.values().removeIf(withdraws -> !withdraws);
    return List.copyOf(all.keySet());
  }

  private static <T> boolean shrinks(
      AgentConfig before, AgentConfig after, Function<AgentConfig, Collection<T>> granted) {
    return !granted.apply(after).containsAll(granted.apply(before));
  }

  private static Optional<String> admission(AgentConfig config) {
    return config.auth().ldap().map(LdapConfig::admission);
  }
}
