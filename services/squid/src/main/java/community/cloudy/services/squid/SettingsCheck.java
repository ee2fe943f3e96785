package community.cloudy.services.squid;

import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.services.spi.workload.Account;
import community.cloudy.services.squid.conf.SquidConf;
import community.cloudy.services.squid.conf.Surroundings;
import community.cloudy.services.squid.settings.SquidSettings;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is wrong with settings on this machine, and what of them has no effect. */
final class SettingsCheck {
  private final SquidSettings settings;
  private final List<Problem> problems = new ArrayList<>();

  private SettingsCheck(SquidSettings settings) {
    this.settings = settings;
  }

  static List<Problem> of(SquidSettings settings) {
    SettingsCheck check = new SettingsCheck(settings);
    check.machine();
    check.file();
    check.included();
    check.unused();
    return List.copyOf(check.problems);
  }

  private void add(String pointer, Message message) {
    problems.add(new Problem(pointer, message));
  }

  private void machine() {
    if (!Files.isExecutable(settings.program())) {
      add("/program", Message.of("squid-program-setting", settings.program()));
    }
    settings.user().ifPresent(this::user);
    Set<String> own = OwnAddresses.now().addresses();
    for (int i = 0; i < settings.listen().size(); i++) {
      InetAddress here = settings.listen().get(i);
      String text = here.getHostAddress();
      if (!here.isAnyLocalAddress() && !here.isLoopbackAddress() && !own.contains(text)) {
        add("/listen/" + i, Message.of("squid-address-setting", text));
      }
    }
  }

  private void user(String name) {
    try {
      Account.of(name);
    } catch (ServiceException e) {
      add("/user", Message.of("squid-user-setting", name));
    }
  }

  /** Some words are good as such, but not for Squid's file. */
  private void file() {
    Path any = Path.of("/");
    Surroundings around =
        new Surroundings(
            "node",
            any,
            any,
            settings.user(),
            any,
            any,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    try {
      SquidConf.of(settings, around);
    } catch (IllegalArgumentException e) {
      add("", Message.of("squid-value-invalid", e));
    }
  }

  private void included() {
    try {
      String unused = IncludedFiles.read(settings.include());
    } catch (ServiceException e) {
      add("/include", Message.from(e));
    }
  }

  private void unused() {
    if (settings.parents().count() == 0 && !settings.parents().nodes().isEmpty()) {
      add("/parents/nodes", Message.of("squid-no-parents"));
    }
    for (int i = 0; i < settings.parents().nodes().size(); i++) {
      if (settings.parents().nodes().get(i).matches("[0-9.]{7,}|.*:[0-9]+/?")) {
        add("/parents/nodes/" + i, Message.of("squid-parent-is-address"));
      }
    }
    for (int i = 0; i < settings.pools().size() - 1; i++) {
      if (settings.pools().get(i).isForAll()) {
        add("/pools/" + (i + 1), Message.of("pool-settings-have-no-effect", i));
        return;
      }
    }
  }
}
