package community.cloudy.agent.containers;

import community.cloudy.auth.AccountService;
import community.cloudy.containers.apps.FrontDoor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the addresses by which an app knows people, {@code LOGIN@NODE}, into their real ones.
 *
 * @param domains the node's names, as that app may have been told them
 * @param mailboxes by login; empty for those who have none
 */
record MailAliases(Set<String> domains, Map<String, String> mailboxes) {
  private static final Pattern ISSUER =
      Pattern.compile(
          "(?m)^CLOUDY_OIDC_(?:LAST_)?ISSUER='?https://([a-z0-9.-]+)[:0-9]*/\\.cloudy/");
  private static final Pattern NOWHERE = Pattern.compile(".*\\.(cloudy\\.internal|invalid)");
  private static final Pattern HEADER =
      Pattern.compile("(?imd)^(?:To|Cc|Bcc|From|Sender|Reply-To):.*+(?:\n[ \t].*+){0,200}");
  private static final Pattern ADDRESS = Pattern.compile("[\\w.+'=-]{1,64}+@[A-Za-z0-9.-]{1,255}+");

  /**
   * Returns those of a stack with that {@code .env}. Another node's app never reaches a namesake
   * here.
   */
  static MailAliases of(String stack, String env, FrontDoor door, AccountService accounts) {
    Set<String> domains = new HashSet<>(door.aliasDomains(stack));
    // Without the proxy, nobody can say whose people the app has.
    Map<String, String> own = new HashMap<>(accounts.profiles().mailboxes(accounts.list()));
    if (domains.isEmpty()) {
      own.replaceAll((login, mailbox) -> "");
    }
    ISSUER.matcher(env).results().forEach(it -> domains.add(it.group(1)));
    return new MailAliases(domains, door.foreignMailboxes(stack).orElse(own));
  }

  /** Returns where mail to an address goes: itself unless it is an alias; empty if nowhere. */
  Optional<String> resolve(String address) {
    String[] parts = address.toLowerCase(Locale.ROOT).split("@", 2);
    List<String> found =
        domains.contains(parts[1])
            ? mailboxes.entrySet().stream()
                .filter(it -> it.getKey().replace(' ', '.').equals(parts[0]))
                .map(Map.Entry::getValue)
                .distinct()
                .toList()
            : List.of();
    return Optional.of(found.isEmpty() ? address : found.get(0))
        .filter(
            it ->
                found.size() < 2
                    && !it.isEmpty()
                    && !NOWHERE.matcher(it.toLowerCase(Locale.ROOT)).matches());
  }

  /**
   * Returns a mail with real addresses in its header, or else {@code sender}. Links in the body
   * need the alias.
   */
  String rewrite(String mail, String sender) {
    int blank = ("\r\n" + mail).indexOf("\r\n\r\n");
    int end = blank < 0 ? mail.length() : blank;
    return HEADER
            .matcher(mail.substring(0, end))
            .replaceAll(field -> Matcher.quoteReplacement(rewriteField(field.group(), sender)))
        + mail.substring(end);
  }

  private String rewriteField(String field, String sender) {
    return ADDRESS
        .matcher(field)
        .replaceAll(it -> Matcher.quoteReplacement(resolve(it.group()).orElse(sender)));
  }
}
