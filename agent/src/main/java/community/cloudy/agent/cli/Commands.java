package community.cloudy.agent.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** What {@code cloudy} can be told. */
final class Commands {
  private Commands() {}

  /**
   * Returns the command of that name, or all if there is none: to learn what each takes costs half
   * a second on a small box.
   */
  static CommandLine of(Cloudy cloudy, AgentRunner agent, String name) {
    List<Object> all = all(cloudy, agent);
    List<Object> named =
        all.stream()
            .filter(it -> !(it instanceof HelpCommand || it instanceof CompletionCommand))
            .filter(it -> name(it).equals(name))
            .toList();
    CommandLine line = new CommandLine(cloudy);
    line.getCommandSpec().version("cloudy " + cloudy.version());
    (named.isEmpty() ? all : named).forEach(one -> line.addSubcommand(whole(one, cloudy)));
    return line.setCaseInsensitiveEnumValuesAllowed(true);
  }

  private static String name(Object command) {
    return Optional.ofNullable(command.getClass().getAnnotation(Command.class))
        .map(Command::name)
        .orElseThrow();
  }

  private static Object whole(Object command, Cloudy cloudy) {
    if (command instanceof WebCommand) {
      return new CommandLine(command)
          .addSubcommand(new WebAllowCommand(cloudy))
          .addSubcommand(new WebClientCommand(cloudy))
          .addSubcommand(new WebRootCommand(cloudy));
    } else if (command instanceof GraphsCommand) {
      return new CommandLine(command)
          .addSubcommand(new GraphsAddCommand(cloudy))
          .addSubcommand(new GraphsNeighboursCommand(cloudy))
          .addSubcommand(new GraphsUsersCommand(cloudy))
          .addSubcommand(new GraphsOutagesCommand(cloudy));
    } else if (command instanceof RunCommand || command instanceof ExecCommand) {
      // Their own options come first: what follows is for the program they run.
      return new CommandLine(command).setStopAtPositional(true);
    }
    return command;
  }

  private static List<Object> all(Cloudy cloudy, AgentRunner agent) {
    return List.of(
        new AgentCommand(agent),
        new SetupCommand(cloudy),
        new MigrateCommand(cloudy),
        new SquidAuthCommand(cloudy),
        new ProxyCommand(cloudy),
        new MembersCommand(cloudy),
        new ServicesCommand(cloudy),
        new AnnounceCommand(cloudy),
        new WithdrawCommand(cloudy),
        new WhyCommand(cloudy),
        new TrustCommand(cloudy),
        new InviteCommand(cloudy),
        new JoinCommand(cloudy),
        new LeaveCommand(cloudy),
        new ForceLeaveCommand(cloudy),
        new TagsCommand(cloudy),
        new RttCommand(cloudy),
        new EventCommand(cloudy),
        new QueryCommand(cloudy),
        new AnswerCommand(cloudy),
        new MonitorCommand(cloudy),
        new KeysCommand(cloudy),
        new KeygenCommand(cloudy),
        new LoginCommand(cloudy),
        new LogoutCommand(cloudy),
        new WhoamiCommand(cloudy),
        new TokenCommand(cloudy),
        new UserCommand(cloudy),
        new LdapCommand(cloudy),
        new AuditCommand(cloudy),
        new ReloadCommand(cloudy),
        new ModuleCommand(cloudy),
        new SyncCommand(cloudy),
        new VideoCommand(cloudy),
        new GraphsCommand(cloudy),
        new DnsCommand(cloudy),
        new WebCommand(cloudy),
        new StackCommand(cloudy),
        new AppCommand(cloudy),
        new CatalogueCommand(cloudy),
        new BackupCommand(cloudy),
        new CopiesCommand(cloudy),
        new RestoreCommand(cloudy),
        new RunCommand(cloudy),
        new PsCommand(cloudy),
        new LogsCommand(cloudy),
        new AdoptCommand(cloudy),
        new StartCommand(cloudy),
        new StopCommand(cloudy),
        new RestartCommand(cloudy),
        new RmCommand(cloudy),
        new ExecCommand(cloudy),
        new StatsCommand(cloudy),
        new ImagesCommand(cloudy),
        new PullCommand(cloudy),
        new VolumesCommand(cloudy),
        new EngineCommand(cloudy),
        new StatusCommand(cloudy),
        new DoctorCommand(cloudy),
        new AlertsCommand(cloudy),
        new ConfigCommand(cloudy),
        new VersionCommand(cloudy),
        new CompletionCommand(),
        new HelpCommand());
  }
}
