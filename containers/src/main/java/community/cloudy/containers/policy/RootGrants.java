package community.cloudy.containers.policy;

import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides which grants let a stack's programs become root on the node. What is unknown does. */
final class RootGrants {
  private static final Set<String> LIMITED_CAPABILITIES =
      Set.of(
          "IPC_LOCK",
          "NET_ADMIN",
          "NET_BROADCAST",
          "SYS_NICE",
          "SYS_PTRACE",
          "SYS_RESOURCE",
          "SYS_TIME",
          "SYSLOG");
  private static final Set<String> LIMITED_NAMESPACES = Set.of("network", "uts");
  private static final Pattern LIMITED_DEVICES =
      Pattern.compile(
          "/dev/((tty(USB|ACM|AMA)|video)[0-9]+|(dri|dvb|serial|snd)(/.*)?|net/tun|fuse)");

  /** Folders with what root runs or trusts, whole homes with their keys, and sockets. */
  private static final Pattern SYSTEM_PATHS =
      Pattern.compile(
          "/|/(bin|boot|dev|etc|lib(32|64)?|proc|root|run(?!/media/)|sbin|sys|usr)(/.*)?|/var(/lib)?"
              + "|/var/(run|spool|lib/(cloudy|containerd|containers|docker|dpkg))(/.*)?"
              + "|/home(/[^/]+(/\\..*)?)?|.*\\.sock");

  private RootGrants() {}

  static boolean includes(Grant grant) {
    String value = grant.value();
    return switch (grant.kind()) {
      case PRIVILEGED, ENGINE_SOCKET, NESTED, SECURITY -> true;
      case CAP -> !LIMITED_CAPABILITIES.contains(value);
      case HOST -> !LIMITED_NAMESPACES.contains(value);
      case DEVICE -> !LIMITED_DEVICES.matcher(value).matches();
      case BIND -> SYSTEM_PATHS.matcher(Path.of(value).normalize().toString()).matches();
      case ADDRESS, SUBNET, NETWORK, VOLUME, SYSCTL, MEMORY, CPUS, PIDS, BRIDGE -> false;
    };
  }
}
