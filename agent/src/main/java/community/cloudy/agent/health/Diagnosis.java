package community.cloudy.agent.health;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All that the doctor can say, in English, with places for what it has seen. Whoever speaks another
 * language knows it by its {@link #code} and says it in their own words.
 */
public enum Diagnosis {
  CLOCK_SERVED(State.OK, "the time is {time}, confirmed by the time service", ""),
  CLOCK_RUNS(State.OK, "the time is {time}, consistent with the last known time", ""),
  CLOCK_BEHIND(
      State.FAILING,
      "it shows {time}, which is in the past; the node uses {known} instead",
      Words.SET_CLOCK),
  CLOCK_AHEAD(
      State.FAILING,
      "it shows {time}, a year or more after the last known time; the node uses {known} instead",
      "Set the clock. If it is right, delete {file} while the agent is stopped."),
  CLOCK_TOLD(
      State.FAILING,
      "it shows {time}, but neighbours say {known}; the node goes by them, its apps do not",
      Words.SET_CLOCK),
  DISK_ROOM(State.OK, "{free} MiB are free for {folder}", ""),
  DISK_FULL(
      State.FAILING,
      "{free} MiB are free for {folder}",
      "Free up space: the node will soon be unable to save its state."),
  DISK_LOW(
      State.FAILING,
      "{free} MiB are free for {folder}, {wanted} are to stay free",
      "Make room: nothing is backed up or installed until then."),
  DISK_READ_ONLY(
      State.FAILING,
      "{folder} is read-only: the node cannot save anything",
      "Check dmesg for disk errors, repair or replace the disk, and mount it again."),
  DISK_UNKNOWN(State.UNKNOWN, "{reason}", "Check the folder of node.data."),
  MEMORY_ROOM(State.OK, "{available} of {total} MiB are available; the agent uses {agent} MiB", ""),
  MEMORY_SHORT(
      State.FAILING,
      "{available} of {total} MiB are available; the agent uses {agent} MiB",
      "Stop what you do not need, or limit its memory: the kernel may soon kill a program."),
  MEMORY_UNKNOWN(State.UNKNOWN, "{reason}", "Allow the agent to read /proc."),
  GOSSIP_HEARD(State.OK, Words.OTHERS, ""),
  GOSSIP_ALONE(
      State.UNKNOWN, "there are no other nodes, and gossip.join lists none", Words.LET_THROUGH),
  GOSSIP_SILENT(State.FAILING, Words.OTHERS, Words.LET_THROUGH),
  GOSSIP_KEY(
      State.FAILING,
      "the community uses a different gossip key",
      "Put the community's key into gossip.encrypt_key_file."),
  GOSSIP_EXPOSED(
      State.FAILING,
      "{node} is revoked, but may still have the gossip key",
      "Change the key: cloudy revoke {node}"),
  GOSSIP_SIZE(
      State.FAILING,
      "{address} answers small messages, but large ones are lost on the way",
      "Run on both nodes, as root: sysctl -w net.ipv4.tcp_mtu_probing=1"),
  GOSSIP_LEFT(State.FAILING, "this node is {status}", "Restart the agent to rejoin."),
  GOSSIP_NAMELESS(State.FAILING, Words.NAMELESS, "Change node.name and use an empty node.data."),
  RELEASE_NEWEST(State.OK, "Cloudy {version}; no node runs a newer one", ""),
  RELEASE_OLD(
      State.OK,
      "{node} runs Cloudy {newer}, this node {version}; with its package, upgrade by apt install"
          + " ./cloudy_{newer}_all.deb",
      ""),
  RELEASE_TRIED(
      State.OK,
      "{node} runs Cloudy {newer}, this node {version}. Neighbours: well at {well}, for a week at {week}, trouble at {failed}. With its package, upgrade by apt install ./cloudy_{newer}_all.deb",
      ""),
  ADDRESS_CONFIGURED(State.OK, "others are told {address}, as configured", ""),
  ADDRESS_GONE(
      State.FAILING,
      "others are told {address}, which this machine no longer has",
      "Set gossip.bind to 0.0.0.0 so that the node follows address changes."),
  ADDRESS_MEMBERS(
      State.OK, "others are told {address} of {link}: the members are reached from there", ""),
  ADDRESS_ROUTE(
      State.OK, "others are told {address} of {link}: the default route leaves there", ""),
  ADDRESS_GUESSED(
      State.UNKNOWN,
      "others are told {address} of {link}: nothing better was found",
      "If they cannot reach it, set the right one in gossip.advertise."),
  LDAP_ANSWERED(State.OK, "the last sign-in was answered", ""),
  LDAP_FAILING(State.FAILING, "{reason}", Words.LDAP_TEST),
  LDAP_UNUSED(State.UNKNOWN, "nobody has signed in yet", Words.LDAP_TEST),
  CERTIFICATE_GOOD(State.OK, "valid until {time}", ""),
  CERTIFICATE_ENDS(State.FAILING, "expires on {time}", Words.RENEW),
  CERTIFICATE_OVER(State.FAILING, "expired on {time}", Words.RENEW),
  MODULE_WELL(State.OK, "{evidence}", ""),
  MODULE_UNSURE(State.UNKNOWN, "{evidence}", ""),
  MODULE_IDLE(State.UNKNOWN, "{evidence}", ""),
  REPORTED_FAILURE(State.FAILING, "{evidence}", "{fix}"),
  REPORTED_WARNING(State.WARNING, "{evidence}", "{fix}"),
  CHECK_FAILED(State.FAILING, "it could not be checked: {reason}", ""),
  CATALOGUE_PARTIAL(
      State.OK,
      "this node stores its whole zone; services of {distant} distant nodes are fetched on demand",
      ""),
  CATALOGUE_FULL(
      State.WARNING,
      "the catalogue is full: services of {distant} distant nodes are not listed, and are fetched on demand",
      "Give each node the tag zone in gossip.tags, with at most 8,000 services in a zone"),
  KEY_CLAIMED(
      State.WARNING,
      "another key claims the name {node}",
      "If that node was installed anew, accept its key: see cloudy trust"),
  COMPOSE_NEW(State.OK, "stacks are managed by {program}", ""),
  COMPOSE_OLD(
      State.OK,
      "stacks are managed by {program} version 1; newer Compose files are converted",
      "Install Compose 2 for full support: the package docker-compose of Debian 13 also runs on"
          + " Debian 12."),
  COMPOSE_MISSING(
      State.FAILING,
      "Compose is not installed, so stacks cannot be changed",
      "Install docker-compose."),
  SERVICES_WELL(State.OK, "{count} announced, none of them failing", ""),
  SERVICE_ILL(State.FAILING, "{evidence}", "Look with: cloudy why {service}"),
  SERVICE_OUT_OF_REACH(
      State.FAILING,
      "it works here, but neighbours do not reach it: {nodes}",
      "Let its port through the firewall, and see: cloudy why {service}"),
  STACKS_WELL(State.OK, "{count}, none of them failing", ""),
  STACK_ILL(State.FAILING, "not working: {services}", "Look with: cloudy stack logs {stack}"),
  STACK_UNREACHABLE(
      State.FAILING,
      "{reason}",
      "Update the app if it has a newer version, or look with: cloudy stack logs {stack}"),
  STACK_DOWN(State.FAILING, "it does not run: {reason}", ""),
  STACK_PROBLEM(State.WARNING, "{reason}", "Fix that, then: cloudy stack up {stack}"),
  STACKS_UNKNOWN(
      State.FAILING,
      "the container engine does not answer",
      "Start it, and look with: cloudy engine"),
  BACKUPS_WELL(State.OK, "would come back on a new box, as of {time}: {stacks}", ""),
  BACKUPS_DUE(
      State.WARNING,
      "no backup yet; the first is scheduled: {stacks}",
      "To make one now: cloudy backup create {stack}"),
  BACKUP_LEFT_OUT(State.OK, "left out of backups on purpose: {places}", ""),
  BACKUPS_ONLY_HERE(
      State.WARNING,
      "backed up on this box only: {stacks}",
      "Keep copies at a neighbour or on a USB disk: see Backups on the dashboard."),
  BACKUP_SHEET(
      State.WARNING,
      "the recovery sheet is not saved, so the key to the backups would be lost with this box",
      "Print it, keep it elsewhere, and confirm as it says: cloudy backup sheet"),
  BACKUP_COPY_OLD(
      State.WARNING,
      "its newest off-site copy is of {time}, and lacks what came since",
      "See what holds it up: cloudy copies now"),
  BACKUP_NO_NODE(
      State.WARNING,
      "{place} has its off-site copy, but no backup of the node, which a new box needs first",
      "See what holds it up: cloudy copies now"),
  BACKUP_IMAGES(
      State.WARNING,
      "its off-site copy lacks the image {images}, and no registry is known to have it",
      "A new backup includes it if there is room: cloudy backup create {stack}"),
  BACKUPS_UNREAD(
      State.WARNING,
      "the backups on this box were not all reread lately: {stacks}",
      "A part is read each night. To read all now: cloudy backup check"),
  BACKUPS_UNTESTED(
      State.WARNING,
      "copied off this box, but without a recent restore test: {stacks}",
      "Run one: cloudy copies trial {stack}"),
  BACKUP_TEST_FAILED(
      State.FAILING,
      "its last restore test failed: {reason}",
      "Fix that, then: cloudy copies trial {stack}"),
  BACKUP_PLACES_OPEN(
      State.WARNING,
      "in no backup until you decide: {places}, at least {size} MiB",
      "To back it up: cloudy backup include {stack}. Not to: cloudy backup exclude {stack}"),
  BACKUP_PLACES_MISSING(
      State.WARNING,
      "not in its newest backup: {places}, at least {size} MiB",
      "See that there is space for it, then: cloudy backup create {stack}. Or leave it out: cloudy backup exclude {stack}"),
  BACKUP_LOSS(
      State.FAILING,
      "most files in {places} vanished or changed; the backup {backup} from before is kept",
      "To get them back: cloudy backup restore {backup} --replace. If it is intended: cloudy backup create {stack}"),
  BACKUP_ROLLED_BACK(
      State.WARNING,
      "an update or restore was rolled back; what was written while it ran is only in {backups}",
      "Take what you need from it: cloudy backup export {backup} FILE. To end this warning, delete it: cloudy backup rm {backup}"),
  BACKUP_DAMAGED(
      State.FAILING,
      "its newest backup is damaged",
      "A new one stores again what was lost: cloudy backup create {stack}"),
  BACKUP_ROT(
      State.WARNING,
      "damaged files were found among the backups at {time}",
      "See whether the disk is failing, and read all backups: cloudy backup check"),
  BACKUPS_INCOMPLETE(
      State.WARNING,
      "the disk has lost files of these backups: {backups}",
      "They are repaired from an off-site copy if one has them. Otherwise delete those that you do not need."),
  BACKUPS_EVICTED(
      State.WARNING,
      "deleted early for lack of space: {backups}",
      "Free space, or set containers.backups.folder to a larger disk."),
  BACKUPS_NEEDLESS(State.OK, "no app has data to be backed up", ""),
  BACKUPS_OPEN(
      State.WARNING,
      "not backed up automatically yet: {stacks}, at least {size} MiB",
      "To back them up each night: cloudy backup schedule --all. Not to: cloudy backup unschedule"
          + " --all."),
  BACKUPS_OFF(
      State.WARNING,
      "not backed up automatically, as somebody chose: {stacks}",
      "To back one up each night: cloudy backup schedule {stack}"),
  BACKUP_LATE(
      State.WARNING,
      "it is scheduled, but the newest is of {time}",
      "See whether the node was off at night, or make one: cloudy backup create {stack}"),
  BACKUP_GONE(
      State.WARNING,
      "it is scheduled, but there is none",
      "Look for the disk of the backups, or make one: cloudy backup create {stack}"),
  BACKUP_DISK(
      State.FAILING,
      "the disk of the backups, {disk}, is not there: nothing is backed up",
      "Connect it, and backups go on by themselves. If they are to be in that folder without it,"
          + " delete {file}."),
  BACKUP_MISSED(
      State.FAILING,
      "the last one failed: {reason}",
      "Put that right, then: cloudy backup create {stack}"),
  CONFIG_NO_ENGINE(
      State.WARNING,
      "this node cannot run apps: a setup in the browser cannot give it Docker",
      "Run as root: apt install docker.io docker-compose && cloudy setup --engine /var/run/docker.sock"),
  CONFIG_OUTRANKED(State.OK, "{reason}", "If this is not intended, keep the key in one file."),
  CONFIG_UNREADABLE(
      State.FAILING,
      "the configuration files are invalid, so the next start would fail: {reason}",
      "Correct them until cloudy config check reports no problem."),
  CONFIG_SAFE(State.OK, "no insecure settings", ""),
  CONFIG_NOT_OPENED(
      State.FAILING,
      "api.listen is not on loopback and has no TLS, so the port stays closed",
      "Set api.tls, or listen on loopback."),
  CONFIG_INSECURE(
      State.FAILING,
      "api.insecure sends passwords and tokens over the network unencrypted",
      "Set api.tls and remove api.insecure."),
  CONFIG_PLAIN_LDAP(
      State.FAILING,
      "auth.ldap.allow_plain sends passwords over the network unencrypted",
      "Use ldaps:// or start_tls, and remove allow_plain."),
  CONFIG_OPEN_GOSSIP(
      State.FAILING,
      "gossip is not encrypted: anyone who can reach the port can join",
      "Create a key with cloudy keygen and set gossip.encrypt_key_file on all nodes."),
  CONFIG_FIRST_PASSWORD(
      State.FAILING,
      "the initial admin password is still stored in a file",
      "Change it, for example with cloudy user passwd admin: that deletes the file."),
  SECRETS_KEPT(State.OK, "only the agent can read its secrets", ""),
  SECRETS_OPEN(
      State.FAILING,
      "other users can read or change {files}",
      "Restrict access: chmod go-rwx, and chown to the agent's user.");

  private static final Pattern PLACE = Pattern.compile("\\{([a-z]+)}");

  private final State state;
  private final String evidence;
  private final String remedy;

  Diagnosis(State state, String evidence, String remedy) {
    this.state = state;
    this.evidence = evidence;
    this.remedy = remedy;
  }

  /** How a check went. */
  public enum State {
    /** Nothing is wrong. */
    OK,
    /** Something is, and the remedy says what to do. */
    FAILING,
    /** Nothing is broken, but the remedy says what should be done. */
    WARNING,
    /** It could not be found out. */
    UNKNOWN
  }

  /** What is said of several. */
  private static final class Words {
    static final String NAMELESS =
        "another node uses the same name, so this one stays silent until the other leaves";
    static final String SET_CLOCK =
        "Set the clock and keep it in sync with an NTP client such as systemd-timesyncd.";
    static final String OTHERS = "{alive} of {others} other nodes are online";
    static final String LET_THROUGH =
        "Allow UDP and TCP on {bind} in both directions, and check gossip.join and the gossip key.";
    static final String RENEW =
        "Renew it, or ask whoever runs that server; new files are used without a restart.";
    static final String LDAP_TEST = "Run cloudy ldap test USER to see each step.";
  }

  public State state() {
    return state;
  }

  /** Returns its name in the API, such as {@code disk-full}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String evidence(Map<String, String> seen) {
    return filled(evidence, seen);
  }

  public String remedy(Map<String, String> seen) {
    return filled(remedy, seen);
  }

  private static String filled(String text, Map<String, String> seen) {
    return PLACE
        .matcher(text)
        .replaceAll(
            place -> Matcher.quoteReplacement(seen.getOrDefault(place.group(1), place.group())));
  }
}
