package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Program;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.web.caddy.CaddyProgram;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.login.KeptText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How Caddy runs: as a process of this node, in a container, or by itself, as its owner has set it
 * up.
 *
 * @param file what it is to do
 * @param notes the folder in which the agent leaves notes for it
 * @param secret by which it proves to the agent that it is the door
 */
record CaddyAtWork(CaddyProgram program, WebFolders folders, Path file, Path notes, String secret) {
  Workload in(ModuleContext context) {
    if (context.mode() == RunMode.EXTERNAL) {
      // In the form that systemd and shells read.
      new KeptText(folders.own().resolve("door.env")).write(Guard.SECRET + "=" + secret + "\n");
      return context.external(this::look);
    }
    if (context.mode() == RunMode.CONTAINER) {
      return context.container(container(), grants(), new Trial(file)::look);
    }
    ProcessSpec spec = ProcessSpec.of("caddy", program.command(file), folders.work());
    for (var variable : program.environment().entrySet()) {
      spec = spec.with(variable.getKey(), variable.getValue());
    }
    spec = spec.with(Guard.SECRET, secret);
    if (folders.user().isPresent()) {
      spec = spec.as(folders.user().get(), List.of("net_bind_service"));
    }
    return context.process(spec, new Trial(file)::look);
  }

  /** All lies where it lies on the node, so that one file is right for both. */
  private ContainerRequest container() {
    Map<String, String> environment = new HashMap<>(program.environment());
    environment.put(Guard.SECRET, secret);
    List<String> command = program.command(file);
    Program runs =
        new Program(
            command.subList(0, 1),
            command.subList(1, command.size()),
            environment,
            // It needs ports below 1024, and files that only the agent's user reads.
            Optional.of("0:0"),
            Optional.of(folders.work().toString()),
            false,
            false);
    return ContainerRequest.of(program.image().orElseThrow())
        .with()
        .name("cloudy-web")
        .program(runs)
        .mounts(shared().stream().map(this::mount).toList())
        .network("host")
        .readOnly(true)
        .build();
  }

  private List<Path> shared() {
    Path versions = file.resolve("../..").normalize();
    return Stream.of(versions, folders.shown(), folders.work(), notes)
        .filter(Files::isDirectory)
        .toList();
  }

  private Mount mount(Path folder) {
    boolean isRead = !folder.equals(folders.work());
    return new Mount(Mount.Kind.BIND, folder.toString(), folder.toString(), isRead, Map.of());
  }

  private List<Grant> grants() {
    return Stream.concat(
            Stream.of(new Grant(Grant.Kind.HOST, "network")),
            shared().stream().map(folder -> new Grant(Grant.Kind.BIND, folder.toString())))
        .toList();
  }

  private Health look() {
    try {
      return new Trial(file).look();
    } catch (IOException e) {
      return new Health(Health.State.FAILING, Message.of("caddy-not-running-with", file));
    }
  }
}
