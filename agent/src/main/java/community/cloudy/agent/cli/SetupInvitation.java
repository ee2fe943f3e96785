package community.cloudy.agent.cli;

import community.cloudy.agent.invite.Invited;
import community.cloudy.agent.invite.TakenName;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.settings.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What an invitation answers of setup's questions. */
record SetupInvitation(Invited invited) {
  private static final int MOST = 1024;

  /** Asks the inviting node. */
  static SetupInvitation by(String code) {
    try {
      return new SetupInvitation(Invited.by(Invited.code(code)));
    } catch (ServiceException e) {
      throw new CliException(
          e.code() == Code.INVALID ? Cloudy.WRONG_USE : Cloudy.FAILED, e.message().toString());
    }
  }

  Welcome welcome() {
    return invited.welcome();
  }

  /** Tells whether the invitation brings a key that is not yet in {@code own}. */
  boolean bringsKey(Path own) {
    return welcome().key().length() > 0
        && !(Files.exists(own)
            && TextFile.read(own, MOST).strip().equals(welcome().key().revealText()));
  }

  /**
   * Returns {@code name} unless another node has it.
   *
   * @param fingerprint of this node's key
   * @param force whether the name of a node that is away may be taken, as after a reinstallation
   */
  String checked(String name, String fingerprint, boolean force) {
    Optional<TakenName> other =
        welcome().clash(name, fingerprint).filter(it -> it.alive() || !force);
    if (other.isPresent()) {
      throw new CliException(
          Cloudy.WRONG_USE,
          "Another node of the community is called %s. Choose another name.%s"
              .formatted(
                  name,
                  other.get().alive()
                      ? ""
                      : " If this box replaces that node, restore it, or use --force and then cloudy trust accept on the others."));
    }
    return name;
  }

  /** Returns {@code text} unless there is none. */
  static Optional<String> some(String text) {
    return Optional.of(text).filter(written -> !written.isEmpty());
  }

  /** Closes the invitation; if the node that made it cannot be reached now, it ends by itself. */
  void done(Cloudy cloudy) {
    invited.done().ifPresent(cloudy.err()::println);
  }
}
