package community.cloudy.agent.text;

import community.cloudy.base.Message;

/** Turns the subjects of checks, such as {@code stack wiki}, into titles that can be translated. */
public final class Subjects {
  private Subjects() {}

  /** Returns the title; a subject of an unknown kind stays as it is. */
  public static Message title(String subject) {
    String name = subject.replaceFirst("^access to ", "access ");
    String kind = name.split(" ", 2)[0];
    Message title = ofKind(kind);
    // A module's own subject is translated if it is one of its phrases.
    return title.isEmpty()
        ? Message.of("part-joined", Message.uncoded(subject), "")
        : Message.of("part-joined", title, name.substring(kind.length()));
  }

  private static Message ofKind(String kind) {
    return switch (kind) {
      case "access" -> Message.of("subject-access");
      case "account" -> Message.of("subject-account");
      case "address" -> Message.of("subject-address");
      case "agreement", "agreements" -> Message.of("subject-agreement");
      case "app" -> Message.of("subject-app");
      case "backup" -> Message.of("subject-backup");
      case "box" -> Message.of("subject-box");
      case "box-address" -> Message.of("subject-box-address");
      case "catalogue" -> Message.of("subject-catalogue");
      case "certificate" -> Message.of("subject-certificate");
      case "channel" -> Message.of("subject-channel");
      case "clock" -> Message.of("subject-clock");
      case "compose" -> Message.of("subject-compose");
      case "config" -> Message.of("subject-config");
      case "device" -> Message.of("subject-device");
      case "path" -> Message.of("subject-path");
      case "disk" -> Message.of("subject-disk");
      case "firewall" -> Message.of("subject-firewall");
      case "folder" -> Message.of("subject-folder");
      case "gossip" -> Message.of("subject-gossip");
      case "ldap" -> Message.of("subject-ldap");
      case "memory" -> Message.of("subject-memory");
      case "module" -> Message.of("subject-module");
      case "network" -> Message.of("subject-network");
      case "node" -> Message.of("subject-node");
      case "peers" -> Message.of("subject-peers");
      case "permissions" -> Message.of("subject-permissions");
      case "ports" -> Message.of("subject-ports");
      case "reachability" -> Message.of("subject-reachability");
      case "reboot" -> Message.of("subject-reboot");
      case "release" -> Message.of("subject-release");
      case "router" -> Message.of("subject-router");
      case "service" -> Message.of("subject-service");
      case "site" -> Message.of("subject-site");
      case "stack" -> Message.of("subject-stack");
      case "state" -> Message.of("subject-state");
      case "test" -> Message.of("subject-test");
      case "tunnel" -> Message.of("subject-tunnel");
      case "zone" -> Message.of("subject-zone");
      default -> Message.EMPTY;
    };
  }
}
