package community.cloudy.agent.pages;

import community.cloudy.services.spi.web.Html;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The form by which a new node is set up. */
final class FirstForm {
  /** {@code {name}} is a text or a part of the page, and {@code {=name}} what was filled in. */
  private static final Pattern PLACE = Pattern.compile("\\{(=?)([a-z.]+)}");

  private static final String FORM =
      """
      <h1>{title}</h1>
      <form method="post" action="/" autocomplete="off" novalidate>
      <label>{code}<small>{code.help}</small><input name="code" value="{=code}" required autocapitalize="none" spellcheck="false"></label>
      <div class="fresh">
      <label>{name}<small>{name.help}</small><input name="name" value="{=name}" required maxlength="63"></label>
      <label>{password}<small>{password.help}</small><input name="password" type="password" minlength="10" required autocomplete="new-password" autocapitalize="none" spellcheck="false"></label>
      <label class="choice"><input type="checkbox" id="show">{show}</label>
      </div>
      <details class="advanced"{open}><summary>{advanced}<small>{advanced.help}</small></summary>
      <fieldset><legend>{community}</legend>
      <div class="way"><label class="choice"><input type="radio" name="how" value="new"{checked.new}>{new}</label>
      <div class="more"><label>{new.name}<input name="community" value="{=community}" maxlength="128"></label></div></div>
      <div class="way"><label class="choice"><input type="radio" name="how" value="join"{checked.join}>{join}</label>
      <div class="more"><label>{invitation}<small>{invitation.help}</small><input name="invitation" value="{=invitation}" autocapitalize="none" spellcheck="false"></label></div></div>
      <div class="way"><label class="choice"><input type="radio" name="how" value="restore"{checked.restore}>{restore}</label>
      <div class="more"><label>{sheet.file}<input type="file" accept=".txt,text/plain"></label>
      <label>{sheet}<textarea name="sheet" rows="3" spellcheck="false"></textarea></label>
      <details><summary>{sheet.typed}</summary>
      <label>{sheet.key}<input name="key" autocapitalize="none" spellcheck="false"></label>
      <label>{sheet.neighbour}<input name="neighbour" autocapitalize="none" spellcheck="false"></label>
      <label>{sheet.at}<input name="at" autocapitalize="none" spellcheck="false"></label></details>
      <label class="choice"><input type="checkbox" name="off" value="yes">{sheet.off}</label></div></div>
      </fieldset>
      <div class="fresh">
      <label>{display}<input name="display" value="{=display}" maxlength="128" autocomplete="name"></label>
      <label>{mail}<input name="mail" type="email" value="{=mail}" autocomplete="email"></label>
      <label class="choice"><input type="checkbox" name="guests" value="yes"{checked.guests}>{guests}</label>
      </div></details>
      <div id="problems" data-offline="{offline}">{problems}</div>
      <button>{send}</button>
      </form>
      """;

  private static final String SCRIPT = "<script src=\"/wait.js\"></script>";

  private FirstForm() {}

  /**
   * Returns the page.
   *
   * @param sent what was sent before
   * @param problems in HTML
   */
  static String page(Words words, Form sent, List<String> problems) {
    Form filled = sent.fields().isEmpty() ? new Form(Map.of("how", "new", "guests", "yes")) : sent;
    return PLACE
            .matcher(FORM)
            .replaceAll(
                place ->
                    Matcher.quoteReplacement(
                        place.group(1).isEmpty()
                            ? part(place.group(2), words, filled, problems)
                            : Html.escaped(filled.text(place.group(2)))))
        + SCRIPT;
  }

  private static String part(String name, Words words, Form filled, List<String> problems) {
    return switch (name) {
      case "problems" ->
          problems.stream()
              .map(it -> "<p class=\"problem\" role=\"alert\">" + it + "</p>")
              .collect(Collectors.joining());
      case "open" -> filled.text("how").equals("new") ? "" : " open";
      case "checked.guests" -> filled.isTicked("guests") ? " checked" : "";
      case "checked.new", "checked.join", "checked.restore" ->
          name.equals("checked." + filled.text("how")) ? " checked" : "";
      default -> words.text("first." + name);
    };
  }

  /** Returns what is shown until the dashboard answers at the same address. */
  static String done(Words words) {
    return waiting(words, "first.done", "first.wait");
  }

  /** Returns the same for a box that is being restored. */
  static String restoring(Words words) {
    return waiting(words, "first.restoring", "first.restoring.wait");
  }

  private static String waiting(Words words, String title, String text) {
    return "<h1>%s</h1><p role=\"status\">%s<p><a class=\"button\" href=\"/\">%s</a>%s"
        .formatted(words.text(title), words.text(text), words.text("first.open"), SCRIPT);
  }
}
