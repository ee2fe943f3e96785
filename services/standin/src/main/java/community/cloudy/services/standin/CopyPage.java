package community.cloudy.services.standin;

import community.cloudy.base.http.FormFields;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What people see in the place of another node's app: whose copy it is, and who can open it. */
record CopyPage(Seats seats) {
  private static final List<String> LANGUAGES = List.of("en", "ca", "es");
  private static final int UNAVAILABLE = 503;

  /** Answers the front door of this node, and nobody else. */
  void answer(Exchange exchange) throws IOException {
    String host = exchange.field("Host").orElse("").toLowerCase(Locale.ROOT);
    Optional<Seat> seat = seats.all().stream().filter(it -> isAt(it, host)).findFirst();
    exchange.with("Cache-Control", "no-store");
    if (seat.isEmpty() || !exchange.from().isLoopbackAddress()) {
      exchange.answer(404, "There is nothing here.");
      return;
    }
    Map<String, String> form = FormFields.read(exchange.text());
    Optional<String> who =
        Optional.ofNullable(form.get("password"))
            .flatMap(typed -> Deputies.who(seat.get().pact().terms(), typed));
    if (form.containsKey("seen")) {
      exchange.with("Set-Cookie", Doorway.SEEN + "=yes; Path=/; Secure; HttpOnly; Max-Age=3600");
      exchange.answer(303, Map.of("Location", "/"), 0);
    } else if (who.isPresent() && seat.get().pact().held().isThere()) {
      seat.get().wish(new Seat.Open(who.get(), false));
      seats.hasNews(seat.get().other(), seat.get().pact().terms().id());
      exchange.answer(303, Map.of("Location", Doorway.PAGE), 0);
    } else {
      show(exchange, seat.get(), form.containsKey("password"));
    }
  }

  private static boolean isAt(Seat seat, String host) {
    Terms terms = seat.pact().terms();
    String node = Labels.ofNode(terms.home().node()).orElseThrow();
    return Lodging.entry(seat) != Entry.NONE
        && terms.names().labels().stream().anyMatch(it -> host.startsWith(it + "." + node + "."));
  }

  /** Programs that are told "not now" try again, and keep what they wanted to store. */
  private static void show(Exchange exchange, Seat seat, boolean isWrong) throws IOException {
    boolean isRefusal = exchange.field(Doorway.WHY).equals(Optional.of("change"));
    String language =
        Stream.of(exchange.field("Accept-Language").orElse("").split(",", -1))
            .map(it -> it.strip().toLowerCase(Locale.ROOT).split("[-;]", 2)[0])
            .filter(LANGUAGES::contains)
            .findFirst()
            .orElse("en");
    Words words = Words.of(language, seat);
    if (isRefusal) {
      exchange.with("Retry-After", "600");
    }
    exchange.with(
        "Content-Security-Policy",
        "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'");
    exchange.answer(
        isWrong ? 403 : isRefusal ? UNAVAILABLE : 200,
        "text/html; charset=utf-8",
        page(language, words, seat, isRefusal, isWrong).getBytes(StandardCharsets.UTF_8));
  }

  private static String page(
      String language, Words words, Seat seat, boolean isRefusal, boolean isWrong) {
    Entry entry = Lodging.entry(seat);
    boolean isChanging = seat.hasWish() || (entry == Entry.PAGE && !seat.phase().follows());
    StringBuilder body = new StringBuilder();
    if (entry == Entry.OPEN) {
      body.append(words.in("h1", "open.title"))
          .append(words.in("p", isRefusal ? "open.down" : "open.text"));
      body.append("<p><a href=\"/\">").append(words.say("go")).append("</a></p>");
    } else if (isChanging) {
      body.append(words.in("h1", "changing.title")).append(words.in("p", "changing.text"));
    } else {
      body.append(copy(words, seat, entry, isRefusal)).append(opening(words, seat, isWrong));
    }
    return Words.resource("page.html")
        .replace("@language@", language)
        .replace("@refresh@", isChanging ? "<meta http-equiv=\"refresh\" content=\"5\">" : "")
        .replace("@title@", words.say("title"))
        .replace("<main></main>", "<main>" + body + "</main>");
  }

  private static String copy(Words words, Seat seat, Entry entry, boolean isRefusal) {
    if (!seat.pact().held().isThere()) {
      return words.in("h1", "silent.title") + words.in("p", "none");
    } else if (entry == Entry.PAGE) {
      String why =
          seat.standBy().isStale()
              ? "stale"
              : seat.attempts().problem().isEmpty() ? "soon" : "failed";
      return words.in("h1", "silent.title") + words.in("p", "whose") + words.in("p", why);
    }
    String form =
        "<form method=\"post\" action=\"%s\"><button name=\"seen\" value=\"yes\">%s</button></form>";
    return words.in("h1", "copy.title")
        + words.in("p", "whose")
        + (entry == Entry.THROW_AWAY
            ? words.in("p", "throwaway") + form.formatted(Doorway.PAGE, words.say("go"))
            : words.in("p", isRefusal ? "refused" : "read")
                + "<p><a href=\"/\">"
                + words.say("go")
                + "</a></p>");
  }

  private static String opening(Words words, Seat seat, boolean isWrong) {
    if (!seat.pact().held().isThere()) {
      return "";
    }
    boolean hasDeputies = !seat.pact().terms().promise().named().isEmpty();
    return """
        %s%s<form method="post" action="%s">%s<label for="password">%s</label>\
        <input id="password" name="password" required autocomplete="off" \
        autocapitalize="characters" spellcheck="false"><button>%s</button></form>"""
        .formatted(
            words.in("h2", "opening.title"),
            words.in("p", hasDeputies ? "opening.deputies" : "opening.owner"),
            Doorway.PAGE,
            isWrong ? "<p role=\"alert\">" + words.say("wrong") + "</p>" : "",
            words.say("password"),
            words.say("opening.button"));
  }
}
