package community.cloudy.services.web.login;

import static community.cloudy.services.spi.web.Html.escaped;

import community.cloudy.services.spi.AppTiles;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The page with somebody's apps, at each origin where people log in.
 *
 * @param box what the box is called at an origin
 */
record FamilyPage(Function<Origin, String> box, AppTiles tiles) {
  private static final String TILE =
      """
      <li><a class="tile" href="%s">%s%s%s</a>
      <a class="connect" href="%s">%s</a></li>
      """;

  Answer answer(Asked asked, Origin at, Optional<Visitor> who) {
    if (who.isEmpty() && !at.isHome()) {
      return Browsers.toLogin(Guard.APPS);
    }
    Pages pages = Pages.of(asked);
    String list =
        at.appsOf(who).stream().map(app -> tile(pages, at, app)).collect(Collectors.joining());
    String top =
        who.map(
                it ->
                    "<span>"
                        + pages.text("apps.as", it.login())
                        + "</span>"
                        + (at.isOutside() ? "" : pages.link(AccountPage.PATH, "account"))
                        + pages.link("/.cloudy/logout", "logout.send"))
            .orElseGet(
                () ->
                    "<span>"
                        + pages.text("apps.anonymous")
                        + "</span>"
                        + Pages.button("/.cloudy/login", pages.text("login.send")));
    return pages.page(
        200,
        escaped(box.apply(at)),
        "<nav>"
            + top
            + "</nav>\n<ul class=\"apps\">\n"
            + list
            + "</ul>\n"
            + (list.isEmpty() && who.isPresent() ? pages.paragraph("apps.none") : "")
            + (at.isHome() ? "<p>" + pages.link("/?all", "apps.more") + "</p>\n" : ""));
  }

  private String tile(Pages pages, Origin at, Places.App app) {
    Place site = app.place();
    AppTiles.Tile tile = tiles.of(site.id());
    return TILE.formatted(
        escaped(Gate.opening(site.id(), app.site().at().path())),
        tile.icon()
            .map(it -> "<img class=\"pic\" alt=\"\" src=\"" + escaped(it) + "\">")
            .orElseGet(() -> TilePicture.svg(app.site().labels().get(0), site.title())),
        escaped(site.title()),
        tile.needsOwnAccount(!at.isHome() && !at.isOutside())
            ? "<small>" + pages.text("apps.own") + "</small>"
            : "",
        ConnectPage.of(site),
        pages.text("connect"));
  }
}
