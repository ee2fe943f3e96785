package community.cloudy.agent.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** Lists the commands in {@code cloudy --help} by task, the everyday ones first. */
final class CommandGroups {
  private record Group(String title, String commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group("Every day", "status doctor apps app backup updates services user"),
          new Group(
              "Set up this node",
              "setup rename box module config reload alerts restore state migrate agent"),
          new Group(
              "Community",
              "invite members hosting agreements network announce withdraw why notice trust revoke join leave force-leave"),
          new Group("Accounts and access", "login logout whoami token device ldap audit"),
          new Group(
              "Stacks and containers",
              "stack catalogue ps logs run start stop restart rm exec stats adopt images pull volumes engine"),
          new Group("Gossip", "keys keygen tags rtt event query answer monitor"),
          new Group("Help", "help version completion"));

  private CommandGroups() {}

  /** Renders the list; the commands of no group are those that modules add. */
  static String render(CommandLine.Help help) {
    Map<String, CommandLine.Help> rest = new LinkedHashMap<>(help.subcommands());
    List<String> sections = new ArrayList<>();
    for (Group group : GROUPS) {
      Map<String, CommandLine.Help> members = new LinkedHashMap<>();
      for (String name : group.commands().split(" ", -1)) {
        Optional.ofNullable(rest.remove(name)).ifPresent(command -> members.put(name, command));
      }
      sections.add(section(help, group.title(), members));
    }
    sections.add(2, section(help, "Modules", rest));
    return String.join("", sections);
  }

  private static String section(
      CommandLine.Help help, String title, Map<String, CommandLine.Help> commands) {
    return commands.isEmpty() ? "" : "%n%s:%n%s".formatted(title, help.commandList(commands));
  }
}
