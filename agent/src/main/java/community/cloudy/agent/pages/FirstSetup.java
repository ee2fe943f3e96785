package community.cloudy.agent.pages;

import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.invite.Invited;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.agent.setup.Answers;
import community.cloudy.agent.setup.BoxName;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.setup.Guide;
import community.cloudy.agent.text.Translation;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.GuessablePasswords;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Profiles;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.web.Html;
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
  private static final String BIND = "0.0.0.0:7946";
  private static final Path ENGINE = Path.of("/var/run/docker.sock");

  /** Tells whether the form has the setup code. Wrong ones are throttled as logins are. */
  boolean hasCode(Form form, InetAddress from) {
    LoginResult proof =
        people.login().attempt(ADMIN, Secret.of(spelled(form.text("code"))), Optional.of(from));
    return proof instanceof LoginResult.Accepted;
  }

  /** Returns a code as it was printed. Other text may be a password that root has set. */
  static String spelled(String typed) {
    String letters = typed.toLowerCase(Locale.ROOT).replaceAll("[\\p{Pd}\\h]", "");
    return letters.matches("[a-hjkmnp-z2-9]{25}")
        ? letters.replaceAll("(.{5})(?=.)", "$1-")
        : typed;
  }

  /** Does all of it, or nothing: returns what is wrong, in HTML. */
  List<String> tryOut(Form form, Words words, InetAddress from) {
    List<String> problems = problems(form, words);
    if (!problems.isEmpty()) {
      return problems;
    }
    BoxName name = BoxName.of(form.text("name")).orElseThrow();
    try {
      Optional<Invited> invited = invitation(form);
      Welcome welcome = invited.map(Invited::welcome).orElseGet(() -> alone(form));
      if (welcome.clash(name.node(), Identity.fingerprintIn(state.path()).orElse("")).isPresent()) {
        return List.of(words.text("first.wrong.taken"));
      }
      carryOut(form, name, welcome);
      invited.flatMap(Invited::done).ifPresent(why -> log.warn("{}", why));
      log.info("Set up in a browser from={} name={}", from.getHostAddress(), name.node());
      return List.of();
    } catch (ServiceException e) {
      return List.of(Html.escaped(Translation.into(words.language()).of(e.message())));
    } catch (ConfigException | AuthException | IOException e) {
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
    if (BoxName.of(form.text("name")).isEmpty()) {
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
  private static Optional<Invited> invitation(Form form) {
    return form.text("how").equals("join") || invited(form)
        ? Optional.of(Invited.by(Invited.code(form.text("invitation"))))
        : Optional.empty();
  }

  private static Welcome alone(Form form) {
    Secret key = Secret.of(FirstConfig.newKey());
    return new Welcome(form.text("community"), List.of(), "lan", "", key, List.of(), "");
  }

  private void carryOut(Form form, BoxName name, Welcome welcome) throws IOException {
    new Guide(state.path()).setOpen(true);
    FirstConfig config = FirstConfig.ofAgent(files.main());
    boolean encrypted = welcome.key().length() > 0;
    Files.createDirectories(config.path().getParent());
    if (encrypted) {
      config.writeKey(welcome.key().revealText());
    }
    Answers answers =
        new Answers(
            name.node(),
            welcome.community(),
            BIND,
            welcome.join(),
            true,
            welcome.profile(),
            welcome.label(),
            Optional.of(config.keyFile()).filter(file -> encrypted),
            welcome.ldap(),
            welcome.ldapBase(),
            Optional.empty(),
            Optional.of(ENGINE).filter(Files::isWritable));
    config.write(answers.yaml(welcome.shared()) + doors(form, name.node()));
    try {
      people.users().passwd(ADMIN, Secret.of(form.raw("password")));
    } catch (AuthException e) {
      Files.delete(config.path());
      throw e;
    }
    FirstAdmin.forget(people, ADMIN);
    people.accounts().profiles().begin(ADMIN, form.text("display"), form.text("mail"));
    if (!name.title().isEmpty()) {
      new NodeDropIn(files).set(Map.of(BoxName.TITLE_KEY, name.title()));
    }
  }

  /** Returns where the node shows itself to browsers. */
  private String doors(Form form, String name) {
    SelfSignedCertificate own = new SelfSignedCertificate(state.file("tls"));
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
}
