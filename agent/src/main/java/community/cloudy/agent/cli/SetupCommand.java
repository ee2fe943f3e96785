package community.cloudy.agent.cli;

import community.cloudy.agent.box.RootService;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.invite.Invited;
import community.cloudy.agent.invite.SharedSettings;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.setup.Answers;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Asks what a node needs to know, and writes its first configuration. */
@Command(
    name = "setup",
    description = {
      "Asks a few questions and writes this node's configuration, with comments.",
      "Options answer questions in advance. With --yes, the remaining questions get their defaults."
    })
final class SetupCommand implements Callable<Integer> {
  private static final Path FILE = Path.of("/etc/cloudy/cloudy.yaml");

  private static final Set<String> ENGINE_ALONE =
      Set.of("--engine", "--yes", "--file", "--root", "--api");

  private final Cloudy cloudy;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "The configuration to write (default: /etc/cloudy/cloudy.yaml).")
  private Path file = FILE;

  @Option(
      names = "--root",
      paramLabel = "FOLDER",
      hidden = true,
      description = "The root of the machine's file system.")
  private Path root = Path.of("/");

  @Option(
      names = {"-y", "--yes"},
      description = "Runs without prompts.")
  private boolean yes;

  @Option(names = "--force", description = "Overwrites an existing configuration.")
  private boolean force;

  @Option(names = "--name", description = "The node's name (default: the host name).")
  private Optional<String> name = Optional.empty();

  @Option(names = "--community", description = "The community's name.")
  private Optional<String> community = Optional.empty();

  @Option(
      names = "--bind",
      paramLabel = "WHERE",
      description = "The interface, address or host:port for gossip (default: all, port 7946).")
  private Optional<String> bind = Optional.empty();

  @Option(
      names = "--join",
      paramLabel = "ADDRESS",
      description = "Another node, host[:port]. May be repeated.")
  private List<String> join = new ArrayList<>();

  @Option(names = "--no-mdns", description = "Disables mDNS discovery on the local link.")
  private boolean noMdns;

  @Option(
      names = "--profile",
      paramLabel = "lan|wan|mesh",
      description = "The kind of network: mesh for links that lose packets (default: lan).")
  private Optional<String> profile = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "new|none|FILE",
      description =
          "The gossip key (default: gossip.key beside the configuration if it is there; else a new"
              + " one). With --join and without that file, it must be given.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--ldap",
      paramLabel = "URL",
      description = "An LDAP server, ldaps://HOST. May be repeated.")
  private List<String> ldap = new ArrayList<>();

  @Option(names = "--ldap-base", paramLabel = "DN", description = "The base DN for LDAP users.")
  private Optional<String> ldapBase = Optional.empty();

  @Option(
      names = "--ldap-family",
      paramLabel = "DN|none",
      description = "The LDAP group whose members get the family's apps (default: none).")
  private Optional<String> ldapFamily = Optional.empty();

  @Option(
      names = "--engine",
      paramLabel = "none|SOCKET",
      description =
          "The Docker socket (default: none, unless box care has granted it). Used alone on a configured node, changes only this setting.")
  private Optional<String> engine = Optional.empty();

  private String label = "";
  private boolean replacesKey;
  private SharedSettings shared = SharedSettings.NONE;
  private Optional<SetupInvitation> invited = Optional.empty();

  @Option(
      names = "--invitation",
      paramLabel = "CODE",
      description =
          "Joins with a code from cloudy invite, which supplies the community's name, addresses, key and LDAP directory.")
  private Optional<String> invitation = Optional.empty();

  SetupCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public Integer call() {
    if (engine.isPresent()
        && !FirstConfig.inUse(file).setsNothing()
        && spec.commandLine().getParseResult().matchedOptions().stream()
            .allMatch(it -> ENGINE_ALONE.contains(it.longestName()))) {
      return new SetupEnd(cloudy)
          .changeEngine(file, SetupReadings.engine(engine.get()), file.equals(FILE));
    }
    Surroundings around = Surroundings.look(root);
    Questions questions = new Questions(cloudy, yes);
    if (yes && !force && !FirstConfig.inUse(file).setsNothing()) {
      return repeat(around);
    }
    mayReplace(questions);
    tell(around);
    if (invitation.isEmpty() && join.size() == 1 && InviteCode.resembles(join.get(0))) {
      invitation = Optional.of(join.remove(0));
    }
    invited = invitation.map(SetupInvitation::by);
    invited.ifPresent(this::take);
    Answers answers = ask(questions, around);

    boolean makesKey = replacesKey || answers.keyFile().filter(Files::notExists).isPresent();
    if (makesKey) {
      makeKey();
    }
    boolean differs =
        write(
            invitation.map(FirstConfig::invitationMark).orElse("")
                + answers.yaml(shared)
                + FirstConfig.inUse(file).browserSections());
    Path written = FirstConfig.inUse(file).path();
    invited.ifPresent(guest -> guest.done(cloudy));
    SetupEnd end = new SetupEnd(cloudy);
    if (!makesKey
        && !differs
        && (!file.equals(FILE) || end.isApplied(answers.engine().isPresent()))) {
      return end.unchanged(written, file.equals(FILE));
    }
    say("Written: " + written);
    return end.told(written, file.equals(FILE) ? end.start(answers) : 0);
  }

  private int repeat(Surroundings around) {
    Path there = FirstConfig.inUse(file).path();
    List<String> other =
        new SetupRepeat(file, spec.commandLine().getParseResult(), around).differences();
    if (!other.isEmpty()) {
      throw new CliException(
          Cloudy.FAILED,
          "%s does not match %s, and was left as it is. Replace it with --force; the old one is kept beside it."
              .formatted(there, String.join(", ", other)));
    }
    return new SetupEnd(cloudy).unchanged(there, file.equals(FILE));
  }

  /** Takes from an invitation what no option says. */
  private void take(SetupInvitation invited) {
    Welcome welcome = invited.welcome();
    say(
        "Invited to "
            + SetupInvitation.some(Printable.of(welcome.community())).orElse("a community")
            + ".");
    community = community.or(() -> SetupInvitation.some(welcome.community()));
    join = join.isEmpty() ? welcome.join() : join;
    profile = profile.or(() -> Optional.of(welcome.profile()));
    label = welcome.label();
    if (key.isEmpty()) {
      takeKey(invited);
    }
    // How to reach the inviter's directory says nothing of another.
    shared =
        ldap.isEmpty()
            ? welcome.shared()
            : new SharedSettings(Map.of(), welcome.shared().revokers());
    if (ldap.isEmpty() && !welcome.ldap().isEmpty()) {
      takeDirectory(welcome);
    }
  }

  private void takeDirectory(Welcome welcome) {
    ldap = SetupReadings.directory(welcome.ldap(), shared);
    ldapBase = ldapBase.or(() -> SetupInvitation.some(welcome.ldapBase()));
    if (shared.ldap().containsKey("allow_plain")) {
      say("The community's LDAP directory allows passwords without TLS (auth.ldap.allow_plain).");
    }
  }

  private String nodeName(String text) {
    String valid = SetupReadings.nodeName(text);
    Optional<Message> refusal = Surroundings.nameRefusal(root, valid);
    if (refusal.isPresent()) {
      throw new CliException(Cloudy.FAILED, refusal.get().toString());
    }
    return invited
        .map(it -> it.checked(valid, Surroundings.fingerprint(root, file), force))
        .orElse(valid);
  }

  private void takeKey(SetupInvitation invited) {
    Path own = FirstConfig.inUse(file).keyFile();
    boolean isNew = invited.bringsKey(own);
    replacesKey = isNew && Files.exists(own);
    if (replacesKey && !force) {
      throw new CliException(
          Cloudy.FAILED,
          "There is another gossip key in %s. Move it away, or replace it with --force; the old one is kept beside it."
              .formatted(own));
    }
    String unchanged = invited.welcome().key().length() == 0 ? "none" : own.toString();
    key = Optional.of(isNew ? "new" : unchanged);
  }

  private void mayReplace(Questions questions) {
    if (force || FirstConfig.inUse(file).setsNothing()) {
      return;
    }
    Path there = FirstConfig.inUse(file).path();
    String question = "There is a configuration in " + there + ". Replace it?";
    if (!questions.agree("--force", question, false)) {
      throw new CliException(
          Cloudy.FAILED,
          "Left " + there + " as it is. Replace it with --force; the old one is kept beside it.");
    }
  }

  private void tell(Surroundings around) {
    around.addresses().forEach((card, address) -> say("Interface " + card + ": " + address));
    around.engine().ifPresent(socket -> say("Container engine: " + socket));
    around.programs().forEach((program, path) -> say("Found " + program + ": " + path));
    if (!around.missing().isEmpty()) {
      say("Not installed (needed only by some modules): " + String.join(", ", around.missing()));
    }
    if (around.legacy()) {
      say("An older Cloudy was set up here: cloudy migrate shows what can be carried over.");
    }
  }

  private void say(String line) {
    new SetupEnd(cloudy).say(line);
  }

  private Answers ask(Questions ask, Surroundings around) {
    String usual = around.usualName();
    String node = ask.text("--name", name, "Name of this node", usual, this::nodeName);
    String with =
        ask.text(
            "--community",
            community,
            "Name of the community",
            "",
            text -> SetupReadings.tried("node.community", text));
    String where =
        ask.text(
            "--bind",
            bind,
            "Interface or address for gossip",
            "all",
            text -> SetupReadings.place(text, around));
    List<String> others =
        ask.list(
            "--join",
            join,
            "Addresses of other nodes (optional on the same link)",
            SetupCommand::addresses);
    boolean mdns =
        !noMdns && ask.agree("--no-mdns", "Find nodes of the community on the same link?", true);
    String network = network(ask);
    Optional<Path> secret = key(ask, others);
    List<String> servers = directory(ask);
    String base = base(ask, servers);
    return new Answers(
        node,
        with,
        where,
        others,
        mdns,
        network,
        label,
        secret,
        servers,
        base,
        family(ask, servers),
        engine(ask, around));
  }

  private static List<String> addresses(List<String> nodes) {
    if (nodes.stream().anyMatch(InviteCode::resembles)) {
      throw new CliException(
          Cloudy.WRONG_USE,
          "This is an invitation, not an address. Use: cloudy setup --invitation CODE");
    }
    return SetupReadings.tried("gossip.join", nodes);
  }

  private String network(Questions ask) {
    return ask.text(
        "--profile",
        profile,
        "Network: lan, wan, or mesh for links that lose packets",
        "lan",
        text -> SetupReadings.tried("gossip.profile", text.toLowerCase(Locale.ROOT)));
  }

  private Optional<Path> key(Questions ask, List<String> others) {
    String question = "Gossip key: a file, new or none";
    return ask.text("--key", key, question, usualKey(others), this::keyFile);
  }

  private List<String> directory(Questions ask) {
    String question = "LDAP servers (ldaps://HOST), or none";
    return ask.list("--ldap", ldap, question, servers -> SetupReadings.directory(servers, shared));
  }

  private String base(Questions ask, List<String> servers) {
    return servers.isEmpty()
        ? ""
        : ask.text(
            "--ldap-base",
            ldapBase,
            "Base DN of its users, such as dc=example",
            "",
            text -> SetupReadings.directoryBase(servers, text, shared));
  }

  private Optional<String> family(Questions ask, List<String> servers) {
    if (servers.isEmpty() && ldapFamily.flatMap(SetupReadings::familyGroup).isPresent()) {
      throw new CliException(Cloudy.WRONG_USE, "--ldap-family needs a directory. Add --ldap.");
    }
    return servers.isEmpty()
        ? Optional.empty()
        : ask.text(
            "--ldap-family",
            ldapFamily,
            "Being in the directory gives no access to this box. DN of your family's group",
            "none",
            SetupReadings::familyGroup);
  }

  private Optional<Path> engine(Questions ask, Surroundings around) {
    if (engine.isPresent()) {
      return ask.text("--engine", engine, "", "", SetupReadings::engine);
    }
    // Its socket is as good as root, so nobody gets it who did not say so.
    return around
        .engine()
        .filter(
            socket ->
                ask.agree(
                    "--engine",
                    "Manage containers through " + socket + ", which is equivalent to root?",
                    new RootService(root).hasGrantedDocker()));
  }

  private String usualKey(List<String> others) {
    Path own = FirstConfig.inUse(file).keyFile();
    if (Files.exists(own)) {
      return own.toString();
    }
    return others.isEmpty() ? "new" : "";
  }

  /** Reads where the key is. A new one is made when all is answered. */
  private Optional<Path> keyFile(String answer) {
    Path own = FirstConfig.inUse(file).keyFile();
    if (answer.isEmpty()) {
      throw new CliException(
          Cloudy.WRONG_USE,
          "Name the file with the community's gossip key, or copy it to "
              + own
              + ". If the community has no key, so that anybody can join, say none.");
    } else if (answer.equalsIgnoreCase("none")) {
      return Optional.empty();
    } else if (!answer.equalsIgnoreCase("new")) {
      Path written = Path.of(answer).toAbsolutePath();
      SetupReadings.tried("gossip.encrypt_key_file", written.toString());
      return Optional.of(written);
    } else if (Files.exists(own) && !replacesKey) {
      throw new CliException(
          Cloudy.FAILED,
          "No new key was generated: %1$s already has one. Use it with --key %1$s, or move it away."
              .formatted(own));
    }
    return Optional.of(own);
  }

  private void makeKey() {
    FirstConfig config = FirstConfig.inUse(file);
    try {
      config.writeKey(
          invited.map(guest -> guest.welcome().key().revealText()).orElseGet(FirstConfig::newKey));
    } catch (IOException e) {
      throw failed(e);
    }
    say(
        "Written: "
            + config.keyFile()
            + (invited.isPresent() ? "" : ". Let other nodes in with cloudy invite."));
  }

  /** Tells whether a file has changed. */
  private boolean write(String yaml) {
    try {
      boolean differs = FirstConfig.inUse(file).write(yaml);
      // What a later join or a rename has written would outrank the answers.
      NodeDropIn later = new NodeDropIn(new ConfigFiles(Optional.of(file), List.of()));
      differs |= later.remove(invited.isPresent() ? Invited.KEYS : Set.of());
      return later.remove(Set.of("node.name")) || differs;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private CliException failed(IOException e) {
    return new CliException(
        Cloudy.FAILED,
        "Could not set up %s: %s. Run this as root, or name another with --file."
            .formatted(file, e.getMessage()));
  }
}
