package community.cloudy.agent.cli;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.auth.Role;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.LdapUrl;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.settings.HostPort;
import community.cloudy.settings.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Compares the options of {@code setup --yes} with the configuration that is there already. */
record SetupRepeat(Path file, ParseResult given, Surroundings around) {
  /** Returns the options that ask for something else. */
  List<String> differences() {
    AgentConfig now = new ConfigFiles(Optional.of(file), List.of()).load();
    return given.matchedOptions().stream()
        .filter(it -> !holds(it.longestName(), it.stringValues(), now))
        .map(OptionSpec::longestName)
        .distinct()
        .toList();
  }

  private boolean holds(String option, List<String> values, AgentConfig now) {
    String value = values.isEmpty() ? "" : values.get(0).strip();
    List<String> items = Questions.items(String.join(",", values));
    Optional<LdapConfig> ldap = now.auth().ldap();
    return switch (option) {
      case "--name" -> value.equals(now.node().name().orElseGet(around::usualName));
      case "--community" -> value.equals(now.node().community());
      case "--bind" ->
          HostPort.parse(SetupReadings.place(value, around)).equals(now.gossip().bind());
      case "--join" ->
          InviteCode.resembles(value) ? wasInvitedBy(value) : items.equals(now.gossip().join());
      case "--invitation" -> wasInvitedBy(value);
      case "--no-mdns" -> !now.discovery().mdns();
      case "--profile" -> value.equalsIgnoreCase(String.valueOf((Object) now.gossip().profile()));
      case "--key" -> hasKey(value, now.gossip());
      case "--ldap" ->
          items.stream()
              .map(LdapUrl::parse)
              .toList()
              .equals(ldap.map(LdapConfig::servers).orElse(List.of()));
      case "--ldap-base" -> ldap.map(it -> it.base().equals(value)).orElse(true);
      case "--ldap-family" ->
          SetupReadings.familyGroup(value)
              .map(Set::of)
              .orElse(Set.of())
              .equals(now.auth().roles().groups().getOrDefault(Role.GUEST, Set.of()));
      case "--engine" -> SetupReadings.engine(value).equals(now.containers().engine());
      default -> true;
    };
  }

  private static boolean hasKey(String answer, GossipConfig gossip) {
    return switch (answer.toLowerCase(Locale.ROOT)) {
      case "none" -> gossip.keys().isEmpty();
      case "new" -> !gossip.keys().isEmpty();
      default -> gossip.secretFiles().contains(Path.of(answer).toAbsolutePath().normalize());
    };
  }

  private boolean wasInvitedBy(String code) {
    return TextFile.read(FirstConfig.inUse(file).path(), ConfigFiles.MOST)
        .contains(FirstConfig.invitationMark(code));
  }
}
