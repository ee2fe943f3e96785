package community.cloudy.services.web.login;

import static community.cloudy.services.spi.web.Html.escaped;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/** Pages for people, in their language. */
public record Pages(ResourceBundle words) {
  private static final List<Locale> LANGUAGES =
      List.of(Locale.ENGLISH, Locale.forLanguageTag("ca"), Locale.forLanguageTag("es"));
  private static final int MOST_ACCEPTED = 200;
  private static final String FRAME =
      """
      <!DOCTYPE html>
      <html lang="%s">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%s</title>
      <link rel="stylesheet" href="/.cloudy/style.css">
      <main>
      <h1>%2$s</h1>
      %s</main>
      """;
  private static final String BUTTON = "<a class=\"button\" href=\"%s\">%s</a>";
  private static final String HIDDEN =
"""
<form method="post" action="/.cloudy/login">
<input type="hidden" name="to" value="%s">
<input type="hidden" name="form" value="%s">
<input type="hidden" name="ticket" value="%s">
""";

  private static final String CODE =
"""
<label>%s<input name="otp" required autofocus autocapitalize="none" spellcheck="false" autocomplete="one-time-code"></label>
<button>%s</button>
</form>
""";

  private static final String PASSKEY =
"""
<input type="hidden" name="passkey">
<button type="button" class="other" data-challenge="%s">%s</button>
</form>
<script src="/.cloudy/passkey.js"></script>
""";

  private static final String SCRIPT = "<script src=\"/.cloudy/show.js\" defer></script>\n";
  private static final String SHOW =
      "<label class=\"show\" hidden><input type=\"checkbox\">%s</label>\n" + SCRIPT;
  private static final String LOGIN =
      """
      <p>%s</p>
      %s%s<label>%s<input name="login" value="%s" required autofocus autocomplete="username" autocapitalize="none" spellcheck="false"></label>
      <label>%s<input name="password" type="password" required autocomplete="current-password" autocapitalize="none" spellcheck="false"></label>
      %s<button>%s</button>
      </form>
      %s<p><a href="/.cloudy/welcome?to=%s">%s</a></p>
      """;

  private static final String INVITED =
      """
      <p>%s</p>
      %s<form method="post" action="/.cloudy/welcome">
      <input type="hidden" name="to" value="%s">
      <input type="hidden" name="form" value="%s">
      <label>%s<input name="code" value="%s" required autocomplete="off" autocapitalize="none" spellcheck="false"></label>
      <label>%s<input name="login" value="%s" required autocomplete="username" autocapitalize="none" spellcheck="false"></label>
      <label>%s<input name="password" type="password" minlength="10" required autocomplete="new-password" autocapitalize="none" spellcheck="false"></label>
      %s<button>%s</button>
      </form>
      """;

  /** The only script that stands in any of these pages. */
  static final String SEND = "document.forms[0].submit()";

  private static final String SENDING =
      """
      <form method="post" action="%s">
      %s<button>%s</button>
      </form>
      <script>%s</script>
      """;

  /** Returns those in the language that a browser prefers of ours. */
  public static Pages of(Asked asked) {
    String accepted = asked.header("Accept-Language");
    Locale language = Locale.ENGLISH;
    try {
      String some = accepted.substring(0, Math.min(MOST_ACCEPTED, accepted.length()));
      language =
          Optional.ofNullable(Locale.lookup(Locale.LanguageRange.parse(some), LANGUAGES))
              .orElse(language);
    } catch (IllegalArgumentException e) {
      // It names no language.
    }
    return new Pages(ResourceBundle.getBundle(Pages.class.getPackageName() + ".words", language));
  }

  /** Returns a text in HTML, with {@code values}, which anybody may have written, in it. */
  String text(String name, Object... values) {
    return words
        .getString(name)
        .formatted(Arrays.stream(values).map(v -> escaped(String.valueOf(v))).toArray());
  }

  Answer page(int status, String title, String content) {
    String html = FRAME.formatted(words.getLocale().getLanguage(), title, content);
    return Answer.text(status, "text/html", html).with("Vary", "Accept-Language");
  }

  /**
   * What a form of the login carries.
   *
   * @param to where it leads
   * @param token proves that the form came from here
   * @param ticket stands for the password, once that was right
   * @param challenge for a passkey, if anybody has one
   * @param remember whether the device is to be remembered; empty if none can be
   */
  record Form(
      String to,
      String token,
      String ticket,
      Optional<String> challenge,
      Optional<Boolean> remember) {
    private String begin() {
      return HIDDEN.formatted(escaped(to), escaped(token), escaped(ticket))
          + (!ticket.isEmpty() && remember.orElse(false) ? hidden("remember", "on") : "");
    }
  }

  private String passkey(Form form) {
    return form.challenge()
        .map(it -> form.begin() + PASSKEY.formatted(escaped(it), text("login.passkey")))
        .orElse("");
  }

  /** Returns the form that asks for a second factor, like that of the login. */
  Answer second(Form form, boolean hasCodes, String problem) {
    String content =
        "<p>%s</p>\n%s%s%s<p><a href=\"/.cloudy/login?again=yes&amp;to=%s\">%s</a></p>\n"
            .formatted(
                text("second"),
                wrong("login." + problem, problem),
                hasCodes
                    ? form.begin() + CODE.formatted(text("second.code"), text("login.send"))
                    : "",
                passkey(form),
                URLEncoder.encode(form.to(), StandardCharsets.UTF_8),
                text("second.back"));
    return page(problem.isEmpty() ? 200 : 403, text("second.title"), content + SCRIPT);
  }

  /**
   * Returns the form of the login.
   *
   * @param node what people call the box
   * @param login as it was typed before
   * @param problem a text's name; empty if nothing is wrong
   * @param values those of the text
   */
  Answer login(String node, Form form, String login, String problem, Object... values) {
    String content =
        LOGIN.formatted(
            text("login.at"),
            wrong("login." + problem, problem, values),
            form.begin(),
            text("login.name"),
            escaped(login),
            text("login.password"),
            SHOW.formatted(text("login.show"))
                + form.remember().map(it -> checkbox("login.remember", "remember", it)).orElse(""),
            text("login.send"),
            passkey(form),
            URLEncoder.encode(form.to(), StandardCharsets.UTF_8),
            text("invited"));
    return page(
        problem.isEmpty() ? 200 : 403,
        escaped(node),
        content + "<p>" + link("/.cloudy/forgot", "forgot.title") + "</p>\n");
  }

  private String wrong(String name, String problem, Object... values) {
    return problem.isEmpty()
        ? ""
        : "<p class=\"problem\" role=\"alert\">" + text(name, values) + "</p>\n";
  }

  /** Returns the form of who was invited, like that of the login. */
  Answer invited(
      String node,
      String to,
      String form,
      String code,
      String login,
      boolean isReset,
      String problem) {
    String kind = isReset ? "reset" : "invited";
    boolean isOfLogin = List.of("late", "unavailable").contains(problem);
    String content =
        INVITED.formatted(
            text(kind + ".lead", node),
            wrong((isOfLogin ? "login." : "invited.") + problem, problem),
            escaped(to),
            escaped(form),
            text("invited.asks"),
            escaped(code),
            text("login.name"),
            escaped(login),
            text("invited.chooses"),
            SHOW.formatted(text("login.show")) + (isReset ? hidden("reset", "yes") : ""),
            text(kind + ".send"));
    return page(problem.isEmpty() ? 200 : 403, text(kind + ".send"), content);
  }

  /** Returns a form that sends itself; without scripts people press its button. */
  public Answer sends(String to, Map<String, String> fields) {
    String inputs =
        fields.entrySet().stream()
            .map(field -> hidden(field.getKey(), field.getValue()))
            .collect(Collectors.joining());
    String content = SENDING.formatted(escaped(to), inputs, text("back.link"), SEND);
    return page(200, text("back.title"), content);
  }

  /** Returns the page that switches a site's local storage from one owner to another. */
  Answer switching(String last, String next, String url) {
    String script =
        "<script src=\"/.cloudy/storage.js\" data-last=\"%s\" data-next=\"%s\"></script>\n";
    // With 2xx, the proxy would pass the request on.
    return page(
        409,
        text("later.title"),
        BUTTON.formatted(escaped(url), text("back.link"))
            + script.formatted(escaped(last), escaped(next)));
  }

  /** Returns the form that logs people out. */
  Answer logout(String node, String form, boolean isOwnNode) {
    return page(
        200,
        text("logout.send"),
        "<p>"
            + text("logout.all", node)
            + "</p>\n"
            + form(
                "/.cloudy/logout",
                form,
                isOwnNode ? checkbox("logout.everywhere", "everywhere", false) : "",
                "logout.send"));
  }

  /** Returns a page that says something. */
  public Answer says(int status, String name, Object... values) {
    return page(status, text(name + ".title"), "<p>" + text(name, values) + "</p>\n");
  }

  /**
   * Returns a page that says something, with a way on.
   *
   * @param link where it leads
   */
  Answer leads(int status, String link, String name, Object... values) {
    String content = "<p>%s</p>\n<p>" + BUTTON + "</p>\n";
    return page(
        status,
        text(name + ".title"),
        content.formatted(text(name, values), escaped(link), text(name + ".link")));
  }

  String paragraph(String name) {
    return "<p>" + text(name) + "</p>\n";
  }

  String heading(String name) {
    return "<h2>" + text(name) + "</h2>\n";
  }

  String link(String url, String name) {
    return "<a href=\"%s\">%s</a>".formatted(escaped(url), text(name));
  }

  static String button(String url, String html) {
    return BUTTON.formatted(escaped(url), html);
  }

  /** Returns the text of that name as an error; nothing for an empty name. */
  String problem(String name) {
    return wrong(name, name);
  }

  static String hidden(String name, String value) {
    return "<input type=\"hidden\" name=\"%s\" value=\"%s\">\n"
        .formatted(escaped(name), escaped(value));
  }

  String input(String label, String name, String value, String attributes) {
    return "<label>%s<input name=\"%s\" value=\"%s\" %s></label>\n"
        .formatted(text(label), name, escaped(value), attributes);
  }

  private String checkbox(String label, String name, boolean isTicked) {
    return "<label class=\"tick\"><input type=\"checkbox\" name=\"%s\"%s>%s</label>\n"
        .formatted(name, isTicked ? " checked" : "", text(label));
  }

  String form(String action, String token, String fields, String button) {
    return "<form method=\"post\" action=\"%s\">\n%s%s<button>%s</button>\n</form>\n"
        .formatted(action, hidden("form", token), fields, text(button));
  }

  /** Returns the style sheet or script at a path. */
  static Optional<Answer> asset(String path) {
    return switch (path) {
      case "/.cloudy/style.css" -> Optional.of(file("login.css", "text/css"));
      case "/.cloudy/passkey.js" -> Optional.of(file("passkey.js", "text/javascript"));
      case "/.cloudy/show.js" -> Optional.of(file("show.js", "text/javascript"));
      case "/.cloudy/storage.js" -> Optional.of(file("storage.js", "text/javascript"));
      default -> Optional.empty();
    };
  }

  private static Answer file(String name, String type) {
    try (InputStream in = Pages.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("this program lacks " + name);
      }
      return Answer.text(200, type, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
