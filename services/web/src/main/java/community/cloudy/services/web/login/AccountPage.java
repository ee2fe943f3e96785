package community.cloudy.services.web.login;

import static community.cloudy.services.spi.web.Html.escaped;

import community.cloudy.base.RefusedException;
import community.cloudy.services.spi.SelfService;
import community.cloudy.services.spi.SelfService.OwnAccount;
import community.cloudy.services.web.caddy.Guard;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** My account: devices, mail address and password, without the dashboard and its certificate. */
record AccountPage(Browsers browsers) {
  static final String PATH = Guard.OWN + "account";

  Answer answer(Asked asked, Origin at) {
    Optional<OwnAccount> account = browsers.account(asked);
    if (at.isOutside()) {
      return Pages.of(asked).says(404, "gone");
    } else if (account.isEmpty()) {
      return Browsers.toLogin(PATH);
    }
    Function<String, Answer> again = problem -> page(asked, at, account.get(), problem);
    return asked.isPost()
        ? browsers.inTurn(
            asked,
            problem -> again.apply("login." + problem),
            () -> change(asked, account.get(), again))
        : again.apply("");
  }

  private Answer change(Asked asked, OwnAccount account, Function<String, Answer> again) {
    boolean isPassword = asked.fields().containsKey("password");
    Answer done = Answer.to(PATH + "?saved=" + (isPassword ? "password" : "yes"));
    try {
      if (isPassword) {
        return browsers.signIn(
            asked, account.changePassword(asked.field("current"), asked.field("password")), done);
      } else if (asked.fields().containsKey("mail")) {
        account.setMail(asked.field("mail"));
      } else {
        account.revokeDevice(asked.field("device"));
      }
      return done;
    } catch (RefusedException e) {
      return again.apply(
          switch (e.reason()) {
            case INVALID -> isPassword ? "invited.password" : "account.mail.wrong";
            case CONFLICT -> "account.current.wrong";
            case NOT_FOUND -> "login.late";
            default -> "login.unavailable";
          });
    }
  }

  private Answer page(Asked asked, Origin at, OwnAccount account, String problem) {
    Pages pages = Pages.of(asked);
    boolean isLocal = browsers.visitor(asked).filter(it -> it.account().local()).isPresent();
    boolean devicesStay =
        asked.field("saved").equals("password")
            && account.devices().stream().anyMatch(it -> !it.isBrowser());
    String passwords =
        pages.input(
                "account.current",
                "current",
                "",
                "type=\"password\" required autocomplete=\"current-password\"")
            + pages.input(
                "invited.chooses",
                "password",
                "",
                "type=\"password\" required minlength=\"10\" autocomplete=\"new-password\"");
    return browsers.withForm(
        asked,
        token ->
            pages.page(
                problem.isEmpty() ? 200 : 400,
                pages.text("account"),
                String.join(
                    "",
                    "<nav>" + pages.link(Guard.APPS, "absent.link") + "</nav>\n",
                    pages.problem(problem),
                    asked.field("saved").isEmpty()
                        ? ""
                        : "<p role=\"status\">" + pages.text("account.saved") + "</p>\n",
                    pages.problem(devicesStay ? "account.devices.stay" : ""),
                    pages.heading("account.devices"),
                    devices(pages, token, account.devices()),
                    pages.heading("account.mail"),
                    pages.form(
                        PATH,
                        token,
                        pages.input("account.mail.for", "mail", account.mail(), "type=\"email\""),
                        "account.save"),
                    isLocal
                        ? pages.heading("login.password")
                            + pages.form(PATH, token, passwords, "account.change")
                        : "",
                    at.places()
                        .dashboard()
                        .map(
                            it ->
                                "<p>"
                                    + pages.link(it + "#/people/me", "account.factors")
                                    + "</p>\n")
                        .orElse(pages.paragraph("account.factors")))));
  }

  private static String devices(Pages pages, String token, List<SelfService.Device> devices) {
    if (devices.isEmpty()) {
      return pages.paragraph("account.devices.none");
    }
    DateTimeFormatter dates =
        DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM).withLocale(pages.words().getLocale());
    StringBuilder list = new StringBuilder("<ul class=\"devices\">\n");
    for (SelfService.Device device : devices) {
      String kind =
          pages.text(
              device.isBrowser() ? "account.browser" : "account.device",
              LocalDate.ofInstant(device.created(), ZoneId.systemDefault()).format(dates));
      list.append(
          "<li><span>%s<small>%s</small></span>%s</li>\n"
              .formatted(
                  escaped(device.name()),
                  kind,
                  pages.form(
                      PATH, token, Pages.hidden("device", device.name()), "account.revoke")));
    }
    return list + "</ul>\n";
  }
}
