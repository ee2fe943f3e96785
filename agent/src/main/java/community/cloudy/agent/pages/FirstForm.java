package community.cloudy.agent.pages;

import community.cloudy.services.spi.web.Html;
import java.util.List;
import java.util.stream.Collectors;

/** The form by which a new node is set up. */
final class FirstForm {
  private static final String FORM =
      """
      <h1>%s</h1>
      %s
      <form method="post" action="/" autocomplete="off">
      <label>%s<input name="code" value="%s" required autofocus autocapitalize="none" spellcheck="false"></label>
      <p class="help">%s</p>
      <label>%s<input name="password" type="password" minlength="10" required autocomplete="new-password"></label>
      <label>%s<input name="name" value="%s" required maxlength="63" spellcheck="false"></label>
      <fieldset><legend>%s</legend>
      <label class="choice"><input type="radio" name="how" value="new"%s>%s</label>
      <label>%s<input name="community" value="%s" maxlength="128"></label>
      <label class="choice"><input type="radio" name="how" value="join"%s>%s</label>
      <label>%s<input name="invitation" value="%s" spellcheck="false" placeholder="10.1.2.3:7947/…"></label>
      <p class="help">%s</p>
      </fieldset>
      <label class="choice"><input type="checkbox" name="guests" value="yes"%s>%s</label>
      <button>%s</button>
      </form>
      """;

  private FirstForm() {}

  /**
   * Returns the page.
   *
   * @param filled what was sent before
   * @param problems in HTML
   */
  static String page(Words words, Form filled, String node, List<String> problems) {
    boolean joins = filled.text("how").equals("join");
    boolean fresh = filled.fields().isEmpty();
    return FORM.formatted(
        words.text("first.title"),
        problems.stream()
            .map(problem -> "<p class=\"problem\" role=\"alert\">" + problem + "</p>")
            .collect(Collectors.joining()),
        words.text("first.code"),
        Html.escaped(filled.text("code")),
        words.text("first.code.help"),
        words.text("first.password"),
        words.text("first.name"),
        Html.escaped(fresh ? node : filled.text("name")),
        words.text("first.community"),
        joins ? "" : " checked",
        words.text("first.new"),
        words.text("first.new.name"),
        Html.escaped(filled.text("community")),
        joins ? " checked" : "",
        words.text("first.join"),
        words.text("first.invitation"),
        Html.escaped(filled.text("invitation")),
        words.text("first.invitation.help"),
        fresh || filled.isTicked("guests") ? " checked" : "",
        words.text("first.guests"),
        words.text("first.send"));
  }

  /** Returns what is shown until the dashboard answers at the same address. */
  static String done(Words words) {
    return "<h1>%s</h1><p>%s<p><a class=\"button\" href=\"/\">%s</a><script src=\"/wait.js\"></script>"
        .formatted(words.text("first.done"), words.text("first.wait"), words.text("first.open"));
  }
}
