package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.json.Json;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Where a command runs: its streams, its agent, and whether a person or a program reads. */
public abstract class Terminal {
  /** The exit code of what was refused or has failed. */
  public static final int FAILED = 1;

  /** The exit code of a command that was used wrongly. */
  public static final int WRONG_USE = 2;

  /** The exit code when the agent cannot be reached. */
  public static final int UNREACHABLE = 3;

  private boolean hasPrintedJson;

  /** Returns the agent's API. */
  public abstract Api client();

  /** Returns where results go. */
  public abstract PrintWriter out();

  /** Returns where all else goes. */
  public abstract PrintWriter err();

  /** Returns what the person types. */
  public abstract InputStream in();

  /** Tells whether what the API said is wanted, instead of words. */
  public abstract boolean wantsJson();

  /** Returns what a job is doing, for people; empty if it tells nothing. */
  public String step(JsonNode job) {
    return job.path("step").asText();
  }

  /** Prints {@code sentence} for people, or {@code answer} where JSON is wanted. */
  public final void print(JsonNode answer, String sentence) {
    if (wantsJson()) {
      printJson(answer);
    }
    say(sentence);
  }

  /** Prints one of many: {@code sentence} for people, or {@code answer} as JSON on a line. */
  public final void printLine(JsonNode answer, String sentence) {
    out().println(wantsJson() ? Json.text(answer) : Printable.of(sentence));
  }

  /** Prints JSON, whoever reads. */
  public final void printJson(JsonNode answer) {
    hasPrintedJson = true;
    out().println(new String(Json.pretty(answer), StandardCharsets.UTF_8));
  }

  /** Tells whether a whole JSON document has been printed, after which no other fits. */
  protected final boolean hasPrintedJson() {
    return hasPrintedJson;
  }

  /** Prints the text of a file as it is, or as the field {@code text} where JSON is wanted. */
  public final void printText(String text) {
    if (wantsJson()) {
      printJson(Json.object().put("text", text));
    } else {
      out().print(text);
      out().flush();
    }
  }

  /**
   * Prints a sentence for people, which need not be safe to print; nothing where JSON is wanted.
   */
  public final void say(String sentence) {
    if (!wantsJson()) {
      out().println(Printable.of(sentence));
    }
  }

  /** Begins a table for people, in whose place {@code answer} is printed where JSON is wanted. */
  public final Table table(JsonNode answer, String... titles) {
    return new Table(this, answer, titles);
  }
}
