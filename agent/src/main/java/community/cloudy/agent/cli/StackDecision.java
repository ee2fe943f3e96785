package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.Questions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a node asks before it takes a stack, put to a person all at once. */
final class StackDecision {
  private final Cloudy cloudy;
  private final JsonNode plan;

  /** Takes what a node answered to the question whether it would take a stack. */
  StackDecision(Cloudy cloudy, JsonNode plan) {
    this.cloudy = cloudy;
    this.plan = plan;
  }

  /**
   * Tells what is refused, what could be allowed, and what will be otherwise than the files say.
   */
  void print() {
    plan.path("refusals").forEach(refusal -> say(refusal(refusal)));
    if (!plan.path("asks").isEmpty()) {
      say("An admin can grant these exceptions, which let the stack");
      plan.path("asks")
          .forEach(
              ask ->
                  say(
                      "  "
                          + ask.path("allows").asText()
                          + " ("
                          + ask.path("exception").asText()
                          + ")"));
    }
    if (!answers().isEmpty()) {
      say("In one step, add: " + String.join(" ", answers()));
    }
    plan.path("notes").forEach(note -> say(note.asText()));
  }

  private static String refusal(JsonNode refusal) {
    String line = refusal.path("line").asText();
    String place = refusal.path("file").asText() + (line.isEmpty() ? "" : " line " + line);
    String key = refusal.path("key").asText();
    return "%s: %s. %s"
        .formatted(
            key.isEmpty() ? place : key + " (" + place + ")",
            refusal.path("reason").asText(),
            refusal.path("remedy").asText());
  }

  /** Returns the options that answer all that can be answered. */
  private List<String> answers() {
    List<String> answers = new ArrayList<>();
    for (JsonNode ask : plan.path("asks")) {
      String exception = ask.path("exception").asText();
      answers.add("--allow " + (exception.contains(" ") ? "'" + exception + "'" : exception));
    }
    missing().forEach(name -> answers.add("--set " + name + "=VALUE"));
    return answers;
  }

  private List<String> missing() {
    List<String> names = new ArrayList<>();
    for (JsonNode variable : plan.path("variables")) {
      if (variable.path("state").asText().equals("missing")) {
        names.add(variable.path("name").asText());
      }
    }
    return names;
  }

  /**
   * Asks a person at a terminal for what is missing and whether the rest is allowed.
   *
   * @param body of the request, which gets the answers
   * @return whether it is worth sending now
   */
  boolean agreed(ObjectNode body) {
    boolean hopeless = false;
    for (JsonNode refusal : plan.path("refusals")) {
      boolean asked = refusal.at("/reason_said/code").asText().equals("variable-needs-value");
      hopeless |= refusal.path("exceptions").isEmpty() && !asked;
    }
    if (plan.path("allowed").asBoolean() || hopeless || !someoneIsThere(cloudy)) {
      return false;
    }
    Questions questions = new Questions(cloudy, false);
    List<String> missing = missing();
    if (!missing.isEmpty()) {
      // What is allowed may depend on them: a folder can be one.
      for (String name : missing) {
        String value = questions.text("--set", Optional.empty(), name, "", text -> text);
        body.withObject("/variables").put(name, value);
      }
      return true;
    }
    plan.path("asks").forEach(ask -> body.withArray("/allow").add(ask.path("exception").asText()));
    return questions.agree("--allow", "Allow all of it?", false);
  }

  static boolean someoneIsThere(Cloudy cloudy) {
    return !cloudy.wantsJson()
        && cloudy.in() == System.in
        && Optional.ofNullable(System.console()).isPresent();
  }

  private void say(String sentence) {
    cloudy.err().println(Printable.of(sentence));
  }
}
