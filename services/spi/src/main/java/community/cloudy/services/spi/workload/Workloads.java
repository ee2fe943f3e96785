package community.cloudy.services.spi.workload;

import community.cloudy.containers.Containers;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.Readiness;
import community.cloudy.services.spi.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;

/**
 * Makes workloads of one module; for whoever hosts modules. May be used from any thread.
 *
 * @param module its id
 * @param folder where logs and what runs are kept, for the next agent
 * @param times how patient they are
 * @param clock the time of day
 */
public record Workloads(String module, Path folder, Times times, InstantSource clock) {
  /** Returns a process that is not started yet. */
  public Workload process(ProcessSpec spec, Readiness ready) {
    return supervised(spec.name(), new ProcessBody(spec, folder), ready);
  }

  /**
   * Returns a container that is not started yet.
   *
   * @param more what it may have beyond the policy
   */
  public Workload container(
      Engine engine,
      Containers containers,
      ContainerRequest request,
      List<Grant> more,
      Readiness ready) {
    Path file = folder.resolve(ContainerBody.MADE);
    Exceptions exceptions = Exceptions.NONE;
    for (Grant grant : more) {
      exceptions = exceptions.with(grant, "module:" + module, clock.instant());
    }
    Body body = new ContainerBody(file, engine, containers, request, exceptions);
    return supervised("container", body, ready);
  }

  /** Returns something that runs by itself. */
  public Workload external(Readiness ready) {
    return supervised("external", new ExternalBody(), ready);
  }

  /** Ends every process that an agent has left running here, of whatever module it was. */
  public void endAll() {
    endAllIn(folder);
  }

  /**
   * Keeps the next agent from taking over what runs, because it uses files that were replaced. The
   * processes end now; a container is replaced when its module starts with this folder.
   */
  public static void retire(Path folder) throws IOException {
    endAllIn(folder);
    Path made = folder.resolve(ContainerBody.MADE);
    if (Files.exists(made)) {
      Files.move(made, folder.resolve(ContainerBody.OUTDATED), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void endAllIn(Path folder) {
    RunFile.in(folder).stream()
        .flatMap(file -> file.read().flatMap(RunFile.Entry::process).filter(file::mayEnd).stream())
        .forEach(process -> ProcessGroup.signal("KILL", process.pid(), process.isAlive()));
  }

  private Workload supervised(String name, Body body, Readiness ready) {
    return new Supervised(module + "-" + name, body, ready, times, clock, System::nanoTime).begin();
  }
}
