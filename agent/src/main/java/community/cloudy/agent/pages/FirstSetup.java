package community.cloudy.agent.pages;

import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.invite.Guest;
import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.agent.setup.Answers;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.setup.Trial;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.GuessablePasswords;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Profiles;
import community.cloudy.auth.Secret;
import community.cloudy.base.Printable;
import community.cloudy.settings.Identifiers;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what the form of a new node's first start asks for.
 *
 * @param node the name that it has now
 * @param files of the configuration
 */
public record FirstSetup(String node, People people, StateFolder state, ConfigFiles files) {
  private static final Logger log = LoggerFactory.getLogger(FirstSetup.class);
  private static final String ADMIN = "admin";
  private static final int SHORTEST_PASSWORD = 10;
  private static final int MAX_TITLE = 40;
  private static final String BIND = "0.0.0.0:7946";
  private static final Path ENGINE = Path.of("/var/run/docker.sock");

  /** What an invitation brings, and who must hear that it was used. */
  private record Entry(Optional<Guest> guest, Welcome welcome) {}

  /** Tells whether the form has the setup code. Wrong ones are throttled as logins are. */
  boolean hasCode(Form form, InetAddress from) {
    LoginResult proof =
        people
            .login()
            .attempt(
                ADMIN, Secret.of(form.text("code").toLowerCase(Locale.ROOT)), Optional.of(from));
    return proof instanceof LoginResult.Accepted;
  }

  /** Returns the name in addresses: {@code cal-joan} for "Cal Joan". */
  private static String name(Form form) {
    String typed = form.text("name");
    return typed.matches("[A-Za-z0-9][A-Za-z0-9._-]*") ? typed : Identifiers.of(typed, MAX_TITLE);
  }

  /** Does all of it, or nothing: returns what is wrong, in HTML. */
  List<String> tryOut(Form form, Words words, InetAddress from) {
    List<String> problems = problems(form, words);
    if (!problems.isEmpty()) {
      return problems;
    }
    try {
      Entry entry = entry(form);
      if (entry
          .welcome()
          .clash(name(form), Identity.fingerprintIn(state.path()).orElse(""))
          .isPresent()) {
        return List.of(words.text("first.wrong.taken"));
      }
      carryOut(form, entry.welcome());
      entry.guest().ifPresent(FirstSetup::thank);
      log.info("Set up in a browser from={} name={}", from.getHostAddress(), name(form));
      return List.of();
    } catch (IllegalArgumentException | IOException e) {
      return List.of(words.text("first.wrong.invitation", String.valueOf(e.getMessage())));
    } catch (ConfigException | AuthException e) {
      return List.of(words.text("first.failed", String.valueOf(e.getMessage())));
    }
  }

  private List<String> problems(Form form, Words words) {
    List<String> problems = new ArrayList<>();
    if (form.raw("password").length() < SHORTEST_PASSWORD) {
      problems.add(words.text("first.wrong.password", SHORTEST_PASSWORD));
    } else if (GuessablePasswords.contains(Secret.of(form.raw("password")))) {
      problems.add(words.text("first.wrong.guessable"));
    }
    if (!form.text("how").equals("join") && invited(form) && !form.text("community").isEmpty()) {
      problems.add(words.text("first.wrong.both"));
    }
    String name = name(form);
    if (name.isEmpty() || !Trial.problems(Map.of("node.name", name)).isEmpty()) {
      problems.add(words.text("first.wrong.name"));
    }
    try {
      Profiles.check(form.text("display"), form.text("mail"));
    } catch (AuthException e) {
      problems.add(words.text("first.wrong.profile"));
    }
    return problems;
  }

  private static boolean invited(Form form) {
    return !form.text("invitation").isEmpty();
  }

  /**
   * Whoever fills in an invitation wants to join, also if the choice above still says otherwise.
   */
  private static Entry entry(Form form) throws IOException {
    if (!form.text("how").equals("join") && !invited(form)) {
      Secret key = Secret.of(FirstConfig.newKey());
      return new Entry(
          Optional.empty(),
          new Welcome(form.text("community"), List.of(), "lan", "", key, List.of(), ""));
    }
    Guest guest = new Guest(InviteCode.parse(form.text("invitation")));
    return new Entry(Optional.of(guest), guest.welcome());
  }

  private void carryOut(Form form, Welcome welcome) throws IOException {
    FirstConfig config = FirstConfig.ofAgent(files.main());
    boolean encrypted = welcome.key().length() > 0;
    Files.createDirectories(config.path().getParent());
    if (encrypted) {
      config.writeKey(welcome.key().revealText());
    }
    Answers answers =
        new Answers(
            name(form),
            welcome.community(),
            BIND,
            welcome.join(),
            true,
            welcome.profile(),
            welcome.label(),
            Optional.of(config.keyFile()).filter(file -> encrypted),
            welcome.ldap(),
            welcome.ldapBase(),
            Optional.of(ENGINE).filter(Files::isWritable));
    config.write(answers.yaml(welcome.shared()) + doors(form));
    try {
      people.users().passwd(ADMIN, Secret.of(form.raw("password")));
    } catch (AuthException e) {
      Files.delete(config.path());
      throw e;
    }
    FirstAdmin.forget(people, ADMIN);
    people.accounts().profiles().begin(ADMIN, form.text("display"), form.text("mail"));
    if (!name(form).equals(form.text("name"))) {
      new NodeDropIn(files)
          .set(
              Map.of(
                  "gossip.tags.cloudy-title",
                  Printable.cut(Printable.of(form.text("name")), MAX_TITLE)));
    }
    if (!name(form).equals(node)) {
      Files.deleteIfExists(state.file("identity/node.name"));
    }
  }

  /** Returns where the node shows itself to browsers. */
  private String doors(Form form) {
    SelfSignedCertificate own = new SelfSignedCertificate(state.file("tls"));
    String name = name(form);
    String all =
        """

        api:
          # The dashboard, for all devices of the network. Browsers warn once of the node's own
          # certificate.
          listen: 0.0.0.0:7000
          hosts: ["%1$s", "%1$s.local"]
          tls: {certificate: '%2$s', key: '%3$s'}
        """
            .formatted(name, quoted(own.certificate()), quoted(own.key()));
    return form.isTicked("guests")
        ? all
            + """

            public_page:
              # What the community offers, for everybody who comes to this box.
              listen: 0.0.0.0:80
            """
        : all;
  }

  private static String quoted(Path path) {
    return path.toString().replace("'", "''");
  }

  private static void thank(Guest guest) {
    try {
      guest.done();
    } catch (IOException e) {
      log.warn("The invitation stays open until its time is over: {}", e.getMessage());
    }
  }
}
