package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.settings.Allowed;
import community.cloudy.services.web.settings.HomeSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Warnings about single sites. */
record SiteIssues(Instant now) {
  /** A list in place of the default may leave out every network that the node is in. */
  Stream<Issue> homeShutOut(Door door, HomeSettings settings) {
    return door
        .home()
        .map(Home::network)
        .filter(it -> !settings.networks().isEmpty() && !it.isAttached())
        .map(
            it ->
                Issue.warning(
                        "home networks", Message.of("home-networks-without-own", it.host()), now)
                    .withFix(Message.of("home-networks-without-own-fix")))
        .stream();
  }

  /** Of the sites whose forms were refused for their origin, the ones that still are. */
  Stream<Issue> refusedForms(List<String> ids, List<String> admitted) {
    return ids.stream()
        .filter(id -> !admitted.contains(id))
        .map(
            id ->
                Issue.warning("site " + id, Message.of("home-forms-refused", id), now)
                    .withFix(Message.of("home-forms-refused-fix")));
  }

  /** Of the sites' rules, the ones with a login that no account has. */
  Stream<Issue> unknownLogins(Map<String, Allowed> rules, RuleTranslator translator) {
    return rules.entrySet().stream()
        .map(
            it ->
                Map.entry(it.getKey(), String.join(", ", translator.unknownLogins(it.getValue()))))
        .filter(it -> !it.getValue().isEmpty())
        .map(
            it ->
                Issue.warning(
                        "access to " + it.getKey(),
                        Message.of("rule-login-unknown", it.getValue()),
                        now)
                    .withFix(Message.of("rule-login-unknown-fix")));
  }
}
