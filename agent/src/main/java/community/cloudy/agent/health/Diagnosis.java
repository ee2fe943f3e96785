package community.cloudy.agent.health;

import community.cloudy.agent.health.Finding.State;
import community.cloudy.base.Message;
import java.util.Locale;
import java.util.Map;

/**
 * The results that the agent's own checks can have. In their messages, each value is the name of an
 * entry of {@link Finding#seen}; an uncoded one stands for a sentence, which is translated too.
 */
@SuppressWarnings("ImmutableEnumChecker") // Message is immutable, but has no annotation to say so.
public enum Diagnosis {
  CLOCK_SERVED(State.OK, Message.of("doctor-clock-served", "time")),
  CLOCK_RUNS(State.OK, Message.of("doctor-clock-runs", "time")),
  CLOCK_BEHIND(
      State.FAILING,
      Message.of("doctor-clock-behind", "time", "known"),
      Message.of("doctor-clock-behind-fix")),
  CLOCK_AHEAD(
      State.FAILING,
      Message.of("doctor-clock-ahead", "time", "known"),
      Message.of("doctor-clock-ahead-fix", "file")),
  CLOCK_TOLD(
      State.FAILING,
      Message.of("doctor-clock-told", "time", "known"),
      Message.of("doctor-clock-behind-fix")),
  DISK_ROOM(State.OK, Message.of("doctor-disk-room", "free", "folder")),
  DISK_FULL(
      State.FAILING,
      Message.of("doctor-disk-room", "free", "folder"),
      Message.of("doctor-disk-full-fix")),
  DISK_LOW(
      State.FAILING,
      Message.of("doctor-disk-low", "free", "folder", "wanted"),
      Message.of("doctor-disk-low-fix")),
  DISK_READ_ONLY(
      State.FAILING,
      Message.of("doctor-disk-read-only", "folder"),
      Message.of("doctor-disk-read-only-fix")),
  DISK_UNKNOWN(State.UNKNOWN, Message.uncoded("reason"), Message.of("doctor-disk-unknown-fix")),
  DATA_DISK_MISSING(
      State.FAILING,
      Message.of("doctor-data-disk-missing", "disk", "stacks"),
      Message.of("doctor-data-disk-missing-fix", "stack")),
  MEMORY_ROOM(State.OK, Message.of("doctor-memory-room", "available", "total", "agent")),
  MEMORY_SHORT(
      State.FAILING,
      Message.of("doctor-memory-room", "available", "total", "agent"),
      Message.of("doctor-memory-short-fix")),
  MEMORY_UNKNOWN(State.UNKNOWN, Message.uncoded("reason"), Message.of("doctor-memory-unknown-fix")),
  NETWORK_DOWN(
      State.FAILING, Message.of("doctor-network-down"), Message.of("doctor-network-down-fix")),
  GOSSIP_HEARD(State.OK, Message.of("doctor-gossip-heard", "alive", "others")),
  GOSSIP_ALONE(State.OK, Message.of("doctor-gossip-alone")),
  GOSSIP_LOST(
      State.UNKNOWN,
      Message.of("doctor-gossip-lost"),
      Message.of("doctor-gossip-alone-fix", "bind")),
  GOSSIP_SILENT(
      State.FAILING,
      Message.of("doctor-gossip-heard", "alive", "others"),
      Message.of("doctor-gossip-alone-fix", "bind")),
  GOSSIP_LINK_DOWN(
      State.FAILING,
      Message.of("doctor-gossip-link-down", "link"),
      Message.of("doctor-gossip-link-down-fix")),
  GOSSIP_KEY(State.FAILING, Message.of("doctor-gossip-key"), Message.of("doctor-gossip-key-fix")),
  GOSSIP_EXPOSED(
      State.FAILING,
      Message.of("doctor-gossip-exposed", "node"),
      Message.of("doctor-gossip-exposed-fix", "node")),
  GOSSIP_SIZE(
      State.FAILING,
      Message.of("doctor-gossip-size", "address"),
      Message.of("doctor-gossip-size-fix")),
  GOSSIP_LEFT(
      State.FAILING,
      Message.of("doctor-gossip-left", Message.uncoded("status")),
      Message.of("doctor-gossip-left-fix")),
  GOSSIP_NAMELESS(
      State.FAILING,
      Message.of("doctor-gossip-nameless"),
      Message.of("doctor-gossip-nameless-fix")),
  RELEASE_NEWEST(State.OK, Message.of("doctor-release-newest", "version")),
  RELEASE_OLD(State.OK, Message.of("doctor-release-old", "node", "newer", "version", "newer")),
  RELEASE_TRIED(
      State.OK,
      Message.of(
          "doctor-release-tried", "node", "newer", "version", "well", "week", "failed", "newer")),
  ADDRESS_CONFIGURED(State.OK, Message.of("doctor-address-configured", "address")),
  ADDRESS_MISSING(
      State.FAILING, Message.of("doctor-address-missing"), Message.of("doctor-network-down-fix")),
  ADDRESS_GONE(
      State.FAILING,
      Message.of("doctor-address-gone", "address"),
      Message.of("doctor-address-gone-fix")),
  ADDRESS_MEMBERS(State.OK, Message.of("doctor-address-members", "address", "link")),
  ADDRESS_ROUTE(State.OK, Message.of("doctor-address-route", "address", "link")),
  ADDRESS_GUESSED(
      State.UNKNOWN,
      Message.of("doctor-address-guessed", "address", "link"),
      Message.of("doctor-address-guessed-fix")),
  ACCOUNTS_EXCLUDED(
      State.WARNING,
      Message.of("doctor-accounts-excluded", "logins"),
      Message.of("doctor-accounts-excluded-fix")),
  NAMESAKES_WAITING(
      State.FAILING,
      Message.of("doctor-namesakes-waiting", "logins"),
      Message.of("doctor-namesakes-waiting-fix")),
  FAMILY_UNCONFIRMED(
      State.WARNING,
      Message.of("doctor-family-unconfirmed", "logins"),
      Message.of("doctor-family-unconfirmed-fix")),
  PASSWORD_REPEATED(
      State.WARNING,
      Message.of("doctor-password-repeated", "logins"),
      Message.of("doctor-password-repeated-fix")),
  LDAP_ANSWERED(State.OK, Message.of("doctor-ldap-answered")),
  LDAP_FAILING(State.FAILING, Message.uncoded("reason"), Message.of("doctor-ldap-failing-fix")),
  LDAP_UNUSED(
      State.UNKNOWN, Message.of("doctor-ldap-unused"), Message.of("doctor-ldap-failing-fix")),
  CERTIFICATE_GOOD(State.OK, Message.of("doctor-certificate-good", "time")),
  CERTIFICATE_ENDS(
      State.FAILING,
      Message.of("doctor-certificate-ends", "time"),
      Message.of("doctor-certificate-ends-fix")),
  CERTIFICATE_OVER(
      State.FAILING,
      Message.of("doctor-certificate-over", "time"),
      Message.of("doctor-certificate-ends-fix")),
  MODULE_WELL(State.OK, Message.uncoded("evidence")),
  MODULE_UNSURE(State.UNKNOWN, Message.uncoded("evidence")),
  MODULE_IDLE(State.UNKNOWN, Message.uncoded("evidence")),
  CHECK_FAILED(State.FAILING, Message.of("doctor-check-failed", Message.uncoded("reason"))),
  CATALOGUE_PARTIAL(State.OK, Message.of("doctor-catalogue-partial", "distant")),
  CATALOGUE_FULL(
      State.WARNING,
      Message.of("doctor-catalogue-full", "distant"),
      Message.of("doctor-catalogue-full-fix")),
  KEY_UNACCEPTED(
      State.WARNING,
      Message.of("doctor-key-unaccepted"),
      Message.of("doctor-key-unaccepted-fix", "node", "fingerprint")),
  KEY_REPLACED(
      State.UNKNOWN,
      Message.of("doctor-key-replaced"),
      Message.of("doctor-key-unaccepted-fix", "node", "fingerprint")),
  KEY_CLAIMED(
      State.WARNING,
      Message.of("doctor-key-claimed", "node"),
      Message.of("doctor-key-claimed-fix")),
  COMPOSE_NEW(State.OK, Message.of("doctor-compose-new", "program")),
  COMPOSE_OLD(
      State.OK, Message.of("doctor-compose-old", "program"), Message.of("doctor-compose-old-fix")),
  COMPOSE_MISSING(
      State.FAILING,
      Message.of("doctor-compose-missing"),
      Message.of("doctor-compose-missing-fix")),
  SERVICES_WELL(State.OK, Message.of("doctor-services-well", "count")),
  SERVICE_ILL(
      State.FAILING, Message.uncoded("evidence"), Message.of("doctor-service-ill-fix", "service")),
  SERVICE_OUT_OF_REACH(
      State.FAILING,
      Message.of("doctor-service-out-of-reach", "nodes"),
      Message.of("doctor-service-out-of-reach-fix", "service")),
  STACKS_WELL(State.OK, Message.of("doctor-stacks-well", "count")),
  STACK_ILL(
      State.FAILING,
      Message.of("doctor-stack-ill", "services"),
      Message.of("doctor-stack-ill-fix", "stack")),
  STACK_UNREACHABLE(
      State.FAILING,
      Message.uncoded("reason"),
      Message.of("doctor-stack-unreachable-fix", "stack")),
  STACK_DOWN(State.FAILING, Message.of("doctor-stack-down", Message.uncoded("reason"))),
  STACK_PROBLEM(
      State.WARNING, Message.uncoded("reason"), Message.of("doctor-stack-problem-fix", "stack")),
  STACKS_UNKNOWN(
      State.FAILING, Message.of("doctor-stacks-unknown"), Message.of("doctor-stacks-unknown-fix")),
  BACKUPS_WELL(State.OK, Message.of("doctor-backups-well", "time", "stacks")),
  BACKUPS_DUE(
      State.WARNING,
      Message.of("doctor-backups-due", "stacks"),
      Message.of("doctor-backups-due-fix", "stack")),
  BACKUP_LEFT_OUT(State.OK, Message.of("doctor-backup-left-out", "places")),
  BACKUPS_ONLY_HERE(
      State.WARNING,
      Message.of("doctor-backups-only-here", "stacks"),
      Message.of("doctor-backups-only-here-fix")),
  BACKUP_SHEET(
      State.WARNING, Message.of("doctor-backup-sheet"), Message.of("doctor-backup-sheet-fix")),
  BACKUP_COPY_OLD(
      State.WARNING,
      Message.of("doctor-backup-copy-old", "time"),
      Message.of("doctor-backup-copy-old-fix")),
  BACKUP_NO_NODE(
      State.WARNING,
      Message.of("doctor-backup-no-node", "place"),
      Message.of("doctor-backup-copy-old-fix")),
  BACKUP_IMAGES(
      State.WARNING,
      Message.of("doctor-backup-images", "images"),
      Message.of("doctor-backup-images-fix", "stack")),
  BACKUPS_UNREAD(
      State.WARNING,
      Message.of("doctor-backups-unread", "stacks"),
      Message.of("doctor-backups-unread-fix")),
  BACKUPS_UNTESTED(
      State.WARNING,
      Message.of("doctor-backups-untested", "stacks"),
      Message.of("doctor-backups-untested-fix", "stack")),
  BACKUP_TEST_FAILED(
      State.FAILING,
      Message.of("doctor-backup-test-failed", Message.uncoded("reason")),
      Message.of("doctor-backup-test-failed-fix", "stack")),
  BACKUP_PLACES_OPEN(
      State.WARNING,
      Message.of("doctor-backup-places-open", "places", "size"),
      Message.of("doctor-backup-places-open-fix", "stack", "stack")),
  BACKUP_PLACES_MISSING(
      State.WARNING,
      Message.of("doctor-backup-places-missing", "places", "size"),
      Message.of("doctor-backup-places-missing-fix", "stack", "stack", "stack")),
  BACKUP_LOSS(
      State.FAILING,
      Message.of("doctor-backup-loss", "places", "backup"),
      Message.of("doctor-backup-loss-fix", "backup", "stack")),
  BACKUP_ROLLED_BACK(
      State.WARNING,
      Message.of("doctor-backup-rolled-back", "backups"),
      Message.of("doctor-backup-rolled-back-fix", "backup", "backup")),
  BACKUP_DAMAGED(
      State.FAILING,
      Message.of("doctor-backup-damaged"),
      Message.of("doctor-backup-damaged-fix", "stack")),
  BACKUP_KILLED(
      State.WARNING,
      Message.of("doctor-backup-killed", "services"),
      Message.of("doctor-backup-killed-fix", "stack")),
  BACKUP_ROT(
      State.WARNING, Message.of("doctor-backup-rot", "time"), Message.of("doctor-backup-rot-fix")),
  BACKUPS_INCOMPLETE(
      State.WARNING,
      Message.of("doctor-backups-incomplete", "backups"),
      Message.of("doctor-backups-incomplete-fix")),
  BACKUPS_EVICTED(
      State.WARNING,
      Message.of("doctor-backups-evicted", "backups"),
      Message.of("doctor-backups-evicted-fix")),
  BACKUPS_NEEDLESS(State.OK, Message.of("doctor-backups-needless")),
  BACKUPS_OPEN(
      State.WARNING,
      Message.of("doctor-backups-open", "stacks", "size"),
      Message.of("doctor-backups-open-fix")),
  BACKUPS_OFF(
      State.WARNING,
      Message.of("doctor-backups-off", "stacks"),
      Message.of("doctor-backups-off-fix", "stack")),
  BACKUP_LATE(
      State.WARNING,
      Message.of("doctor-backup-late", "time"),
      Message.of("doctor-backup-late-fix", "stack")),
  BACKUP_GONE(
      State.WARNING,
      Message.of("doctor-backup-gone"),
      Message.of("doctor-backup-gone-fix", "stack")),
  BACKUP_DISK(
      State.FAILING,
      Message.of("doctor-backup-disk", "disk"),
      Message.of("doctor-backup-disk-fix", "file")),
  BACKUP_MISSED(
      State.FAILING,
      Message.of("doctor-backup-missed", Message.uncoded("reason")),
      Message.of("doctor-backup-missed-fix", "stack")),
  CONFIG_NO_ENGINE(
      State.WARNING,
      Message.of("doctor-config-no-engine"),
      Message.of("doctor-config-no-engine-fix")),
  CONFIG_OUTRANKED(State.OK, Message.uncoded("reason"), Message.of("doctor-config-outranked-fix")),
  CONFIG_UNREADABLE(
      State.FAILING,
      Message.of("doctor-config-unreadable", Message.uncoded("reason")),
      Message.of("doctor-config-unreadable-fix")),
  CONFIG_RESTART_NEEDED(
      State.WARNING,
      Message.of("doctor-config-restart-needed", "keys"),
      Message.of("doctor-config-restart-needed-fix")),
  CONFIG_RELOAD_NEEDED(
      State.WARNING,
      Message.of("doctor-config-reload-needed", "keys"),
      Message.of("doctor-config-reload-needed-fix")),
  CONFIG_SAFE(State.OK, Message.of("doctor-config-safe")),
  CONFIG_NOT_OPENED(
      State.FAILING,
      Message.of("doctor-config-not-opened"),
      Message.of("doctor-config-not-opened-fix")),
  CONFIG_INSECURE(
      State.FAILING,
      Message.of("doctor-config-insecure"),
      Message.of("doctor-config-insecure-fix")),
  CONFIG_PLAIN_LDAP(
      State.FAILING,
      Message.of("doctor-config-plain-ldap"),
      Message.of("doctor-config-plain-ldap-fix")),
  CONFIG_OPEN_GOSSIP(
      State.FAILING,
      Message.of("doctor-config-open-gossip"),
      Message.of("doctor-config-open-gossip-fix")),
  CONFIG_FIRST_PASSWORD(
      State.FAILING,
      Message.of("doctor-config-first-password"),
      Message.of("doctor-config-first-password-fix")),
  SECRETS_KEPT(State.OK, Message.of("doctor-secrets-kept")),
  SECRETS_OPEN(
      State.FAILING,
      Message.of("doctor-secrets-open", "files"),
      Message.of("doctor-secrets-open-fix"));

  private final State state;
  private final Message evidence;
  private final Message fix;

  Diagnosis(State state, Message evidence) {
    this(state, evidence, Message.EMPTY);
  }

  Diagnosis(State state, Message evidence, Message fix) {
    this.state = state;
    this.evidence = evidence;
    this.fix = fix;
  }

  State state() {
    return state;
  }

  /** Returns its name in the API, such as {@code disk-full}. */
  String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Tells whether one finding can name several stacks. */
  boolean listsStacks() {
    return evidence.values().contains("stacks");
  }

  Message evidence(Map<String, String> seen) {
    return filled(evidence, seen);
  }

  Message fix(Map<String, String> seen) {
    return fix.isEmpty() ? fix : filled(fix, seen);
  }

  private static Message filled(Message template, Map<String, String> seen) {
    return template.mapValues(name -> seen.getOrDefault(name, "{" + name + "}"));
  }
}
