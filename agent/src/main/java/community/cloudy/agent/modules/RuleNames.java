package community.cloudy.agent.modules;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.auth.AccountNames;
import community.cloudy.services.spi.AccountReference;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The logins in access rules. A rule may be written before its account, and then admits whoever
 * first gets that login.
 *
 * @param settings of all modules, also those that are off; their rules are lists called {@code
 *     logins}
 */
record RuleNames(
    Supplier<Stream<ModuleConfig>> settings,
    Optional<ContainerHost> containers,
    AccountNames names) {
  boolean contains(String login) {
    Set<String> ids =
        names.owner(login).map(names::ids).orElseGet(() -> Set.of(names.idOfName(login)));
    return Stream.concat(ofModules(), ofStacks())
        .anyMatch(
            name ->
                name.equals(login)
                    || AccountReference.parse(name)
                        .filter(it -> ids.contains(it.id()))
                        .isPresent());
  }

  private Stream<String> ofModules() {
    return settings
        .get()
        .flatMap(it -> it.json().findValues("logins").stream())
        .flatMap(JsonNode::valueStream)
        .map(JsonNode::asText);
  }

  private Stream<String> ofStacks() {
    return containers.stream()
        .flatMap(it -> it.stacks().access().all().values().stream())
        .flatMap(it -> it.sites().values().stream())
        .flatMap(it -> it.rule().accounts().stream());
  }
}
