package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.process.Command;
import community.cloudy.containers.stacks.deploy.ComposeProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The engine's own command, as far as it gives stacks to a Swarm. */
final class SwarmProgram {
  private static final Duration AT_MOST = Duration.ofMinutes(10);
  private static final int MAX_SAID = 16 * 1024;

  private final ComposeProgram program;

  /** Runs it in the same environment as {@code program}. */
  SwarmProgram(ComposeProgram program) {
    this.program = program;
  }

  /** Makes a stack as {@code file} says, or changes it; returns before it is so. */
  void deploy(String stack, Path file) {
    run(
        Message.of("action-deploy-to-swarm", stack),
        List.of(
            "stack", "deploy", "--prune", "--with-registry-auth", "-c", file.toString(), stack));
  }

  /** Has a stack removed; returns before it is. */
  void remove(String stack) {
    run(Message.of("action-remove-from-swarm", stack), List.of("stack", "rm", stack));
  }

  /** Has all containers of a service replaced. */
  void replace(String service) {
    run(
        Message.of("action-restart-named", service),
        List.of("service", "update", "--force", "--detach", "--quiet", service));
  }

  private void run(Message action, List<String> arguments) {
    try {
      Command.Result result =
          program.run(List.of("docker"), arguments, Path.of("/"), AT_MOST, MAX_SAID);
      if (!result.succeeded()) {
        boolean absent = result.errors().contains("failed to execute docker");
        throw failed(
            action,
            absent
                ? "there is no docker command; install docker-cli, or docker.io"
                : Compose.end(result.errors()));
      }
    } catch (IOException e) {
      throw new StackException(Code.FAILED, Message.of("deed-failed", action, e), e);
    }
  }

  private static StackException failed(Message action, String reason) {
    return new StackException(
        Code.FAILED, Message.of("deed-failed-mend-first", action, reason.replaceFirst("\\.$", "")));
  }
}
