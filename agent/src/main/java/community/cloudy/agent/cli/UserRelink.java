package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.json.Json;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives LDAP accounts to the entries that have replaced theirs. */
record UserRelink(Cloudy cloudy) {
  void run(Optional<String> name, boolean all, boolean yes) {
    if (all == name.isPresent()) {
      throw new CliException(Cloudy.WRONG_USE, "Give either a NAME or --all.");
    } else if (all) {
      relinkAll(yes);
      return;
    }
    String path = new RequestPath("/v1/users").at(name.orElseThrow()) + "/relink";
    JsonNode account = cloudy.client().post(path, Json.object());
    cloudy.print(
        account,
        "Whoever logs in as %s has the account %s now."
            .formatted(account.path("logs_in_as").asText(), account.path("name").asText()));
  }

  private void relinkAll(boolean yes) {
    if (!yes) {
      JsonNode found =
          cloudy.client().post("/v1/namesakes/search", Json.object()).path("namesakes");
      String question =
          "These accounts have a new entry: %s. Is each the same person as before?"
              .formatted(names(found, "/earlier/name"));
      if (!found.isEmpty() && !new Questions(cloudy, false).agree("--yes", question, false)) {
        throw new CliException(
            Cloudy.FAILED,
            "Nothing was relinked. First run cloudy user unlock for each new account that is another person's.");
      }
    }
    JsonNode answer = cloudy.client().post("/v1/namesakes/relink", Json.object());
    JsonNode linked = answer.path("accounts");
    cloudy.print(
        answer,
        linked.isEmpty()
            ? "No account has a new entry."
            : "Relinked " + names(linked, "/name") + ".");
  }

  private static String names(JsonNode list, String pointer) {
    return list.valueStream()
        .map(it -> Printable.of(it.at(pointer).asText()))
        .collect(Collectors.joining(", "));
  }
}
