package community.cloudy.services.web.login;

import static community.cloudy.services.spi.web.Html.escaped;

import community.cloudy.base.RefusedException;
import community.cloudy.services.spi.AppTiles;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.SelfService;
import community.cloudy.services.web.caddy.Guard;
import java.util.Optional;

/** Shows what to type into a phone, a television or another program to reach one app. */
record ConnectPage(Browsers browsers, AppTiles tiles) {
  static final String PATH = Guard.OWN + "connect";

  static String of(Place site) {
    return PATH + "?site=" + Gate.encoded(site.id());
  }

  Answer answer(Asked asked, Origin at) {
    Pages pages = Pages.of(asked);
    Optional<Visitor> who = browsers.visitor(asked);
    Optional<Places.App> found =
        at.appsOf(who).stream()
            .filter(it -> it.place().id().equals(asked.field("site")))
            .findFirst();
    if (found.isEmpty()) {
      return who.isEmpty()
          ? Browsers.toLogin(PATH + "?site=" + Gate.encoded(asked.field("site")))
          : pages.leads(404, Guard.APPS, "absent");
    }
    Places.App app = found.get();
    Place site = app.place();
    if (!at.asksLogin(site)) {
      return page(pages, 200, site, pages.paragraph("connect.open") + address(pages, at, app));
    }
    Optional<SelfService.OwnAccount> account = browsers.account(asked);
    if (account.isEmpty()) {
      return Browsers.toLogin(of(site));
    } else if (!browsers.isOwnForm(asked)) {
      return form(asked, site, asked.isPost() ? "login.late" : "");
    }
    try {
      String password = account.get().addDevice(asked.field("name").strip());
      return page(pages, 200, site, values(pages, at, app, who.orElseThrow(), password));
    } catch (RefusedException e) {
      return form(
          asked,
          site,
          switch (e.reason()) {
            case INVALID, EXISTS -> "connect.name.wrong";
            case FULL -> "connect.full";
            default -> "login.unavailable";
          });
    }
  }

  private Answer form(Asked asked, Place site, String problem) {
    Pages pages = Pages.of(asked);
    String fields =
        Pages.hidden("site", site.id())
            + pages.input("connect.name", "name", asked.field("name"), "required maxlength=\"64\"");
    return browsers.withForm(
        asked,
        token ->
            page(
                pages,
                problem.isEmpty() ? 200 : 400,
                site,
                pages.paragraph("connect.lead")
                    + pages.problem(problem)
                    + pages.form(PATH, token, fields, "connect.make")));
  }

  private String values(Pages pages, Origin at, Places.App app, Visitor who, String password) {
    String plain =
        value(pages, "username", "login.name", who.login())
            + value(pages, "password", "login.password", password);
    String withLogin =
        pages.paragraph("connect.login")
            + value(pages, "with-login", "connect.prefix", password + "+");
    String inAddress =
        at.urlOf(app).orElseThrow()
            + Guard.OWN
            + "device/"
            + password
            + app.site().at().path().replaceFirst("/$", "");
    String addressOnly =
        pages.heading("connect.player")
            + value(pages, "device-address", "connect.address", inAddress)
            + pages.paragraph("connect.player.then");
    String files = pages.heading("connect.files") + address(pages, at, app);
    return pages.paragraph("connect.once")
        + (tiles.of(app.place().id()).hasAccounts()
            ? addressOnly + files + withLogin
            : files + plain + withLogin + addressOnly);
  }

  private static String address(Pages pages, Origin at, Places.App app) {
    return value(
        pages,
        "address",
        "connect.address",
        at.urlOf(app).orElseThrow() + Gate.local(app.site().at().path()));
  }

  private static String value(Pages pages, String id, String label, String value) {
    return "<p class=\"value\">%s<code id=\"%s\">%s</code></p>\n"
        .formatted(pages.text(label), id, escaped(value));
  }

  private static Answer page(Pages pages, int status, Place site, String content) {
    return pages.page(
        status,
        pages.text("connect.title", site.title()),
        content + "<p>" + pages.link(Guard.APPS, "absent.link") + "</p>\n");
  }
}
