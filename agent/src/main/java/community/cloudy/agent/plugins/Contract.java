package community.cloudy.agent.plugins;

import java.util.List;
import java.util.Set;

/**
 * What a module sees of the node beside Java. The loader holds a plug-in to it, and a test the
 * modules that come with Cloudy.
 */
final class Contract {
  private static final String OURS = "community.cloudy.";
  private static final List<String> PACKAGES =
      List.of(
          OURS + "services.spi.",
          OURS + "base.",
          OURS + "settings.",
          OURS + "gossip.discovery.",
          OURS + "containers.access.",
          OURS + "containers.engine.",
          OURS + "containers.process.",
          OURS + "containers.restic.",
          "com.fasterxml.jackson.core.",
          "com.fasterxml.jackson.databind.",
          "org.slf4j.",
          "picocli.",
          "org.jspecify.");

  /** Those of packages that are not a module's business as a whole. */
  private static final Set<String> TYPES =
      Set.of(
          OURS + "containers.FileTrouble",
          OURS + "containers.CodedProgress",
          OURS + "containers.PathTrouble",
          OURS + "containers.Progress",
          OURS + "containers.TransferMeter",
          OURS + "containers.activation.ContainerService",
          OURS + "containers.apps.Audience",
          OURS + "containers.apps.FrontDoor",
          OURS + "containers.backup.DiskFloor",
          OURS + "containers.backup.Form",
          OURS + "containers.backup.Parcel",
          OURS + "containers.backup.ResticBackups",
          OURS + "containers.backup.ResticKey",
          OURS + "containers.backup.Retention",
          OURS + "containers.backup.SavedStack",
          OURS + "containers.data.Changes",
          OURS + "containers.network.HostNetwork",
          OURS + "containers.policy.Grant",
          OURS + "containers.stacks.Obstacle",
          OURS + "gossip.serf.DaemonThreads",
          OURS + "gossip.serf.HostAddress",
          OURS + "gossip.serf.wire.Bytes");

  private Contract() {}

  /** Tells whether the class of that binary name belongs to it. */
  static boolean has(String name) {
    return PACKAGES.stream().anyMatch(name::startsWith) || TYPES.contains(name.split("\\$", 2)[0]);
  }
}
