package community.cloudy.agent.state;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.LINES;
import static community.cloudy.base.state.StateEntry.Form.PEM;
import static community.cloudy.base.state.StateEntry.Form.TEXT;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.data;
import static community.cloudy.base.state.StateEntry.decision;
import static community.cloudy.base.state.StateEntry.identity;

import community.cloudy.agent.setup.Guide;
import community.cloudy.base.state.StateEntry;
import java.util.List;

/** The state of the agent and its libraries. The first entry that matches a file counts. */
final class CoreState {
  static final List<StateEntry> NODE =
      List.of(
          identity("identity/node.key", PEM).asRequired(),
          identity("identity/node.name", LINES),
          identity("identity/keyring-*.json", JSON).asRequired(),
          identity("identity/revocations.json", JSON).asRequired(),
          cache("identity/node.pub", PEM),
          cache("identity/known-to", TEXT),
          cache("tls/node.key", PEM),
          cache("tls/node.pem", PEM),
          cache("tls/node.p12", UNCHECKED),
          cache(Inventory.LOCK, UNCHECKED).notSaved(),
          cache(GoodCopies.FOLDER, UNCHECKED).notSaved(),
          cache("clock", UNCHECKED),
          // It is also the home folder of programs that the agent runs.
          cache(".*", UNCHECKED),
          cache("serf.snapshot*", UNCHECKED),
          cache("discovery/catalogue.bin", UNCHECKED),
          cache("peers/ssh*", UNCHECKED),
          cache("peers/router-mappings.json", JSON),
          cache("announced-address", TEXT),
          cache("box-address", TEXT),
          cache("discovery/seen.txt", TEXT),
          cache("discovery/listed.txt", TEXT),
          cache("services/announced", TEXT),
          cache("discovery/configured", TEXT),
          cache("alerts.json", JSON),
          // A restore must not open a withdrawn one again.
          cache("invitations.json", JSON).notSaved(),
          decision(Inventory.PINS, LINES).asRequired(),
          decision("discovery/announcements.json", JSON),
          decision(Inventory.AGREEMENTS, JSON).asRequired(),
          decision("updates.json", JSON).asRequired(),
          decision("alerts-confirmed", UNCHECKED),
          decision(Guide.FILE, UNCHECKED),
          decision("backup-sheet.saved", UNCHECKED),
          decision("peers/ask-router", UNCHECKED));

  /** In {@code auth}. */
  static final List<StateEntry> ACCOUNTS =
      List.of(
          decision("users", LINES).asRequired(),
          decision("accounts", LINES).asRequired(),
          decision("factors", LINES).asRequired(),
          decision("factor-rules", LINES).asRequired(),
          decision("tokens", LINES).asRequired(),
          decision("devices", LINES).asRequired(),
          decision("invites", LINES).asRequired(),
          decision("backup-codes", LINES),
          decision("profiles", LINES),
          decision("visitors", LINES),
          decision("audit.jsonl*", UNCHECKED),
          decision("first-admin-password", UNCHECKED),
          decision("setup-code", UNCHECKED),
          decision("configured-password", UNCHECKED),
          cache("sessions", TEXT),
          cache("remembered", TEXT),
          cache("offline", TEXT));

  static final List<StateEntry> CONTAINERS =
      List.of(
          decision("identity/backups.key", LINES).asRequired(),
          decision("identity/backups.key.*", UNCHECKED),
          decision("catalogues", UNCHECKED),
          decision("stores", UNCHECKED),
          decision("stacks/*", UNCHECKED),
          decision("backup-schedules.json", JSON).asRequired(),
          decision("backup-choices.json", JSON).asRequired(),
          decision("adopted.json", JSON).asRequired(),
          decision(Inventory.TENANTS, JSON).asRequired(),
          decision(Inventory.SITE_RULES + "/*.json", JSON).asRequired(),
          decision("unshared", LINES).asRequired(),
          decision("stacks/.state/backups.disk", UNCHECKED),
          decision("stacks/.state/backups.shared", UNCHECKED),
          cache("images.json", JSON),
          cache("stacks/.state/backups.evicted", JSON),
          cache("stacks/.state/backups.images", JSON),
          cache("stacks/.state/tenants.images", JSON),
          cache("stacks/.state/no.env", UNCHECKED),
          cache(Inventory.WORK, UNCHECKED).notSaved(),
          data("backups"),
          data("stacks/.removed"),
          data("stacks/.replaced"));

  /** In each folder of {@code stacks/.state}. */
  static final List<StateEntry> EACH_STACK =
      List.of(
          decision("stack.json", JSON).asRequired(),
          decision("backup-baseline.json", JSON).asRequired(),
          decision("backup-places.json", JSON).asRequired(),
          decision("upgrade.json", JSON),
          decision("versions/*/*.json", JSON),
          decision("exceptions", LINES),
          decision("disks", LINES),
          decision("run.yaml", LINES),
          decision("volumes", LINES),
          decision("written", LINES),
          decision("uploaded", LINES),
          decision("volumes.lost", LINES),
          decision("layers.disposable", LINES),
          decision("versions", UNCHECKED),
          decision("asks", UNCHECKED),
          decision("awaits-data", UNCHECKED),
          decision("moving", UNCHECKED),
          cache("backup-due.json", JSON),
          cache("kills.json", JSON),
          cache("maintenance.json", JSON),
          cache("layers", TEXT),
          cache("layers.replaced", TEXT),
          cache("restart-policies", TEXT),
          cache("made", UNCHECKED),
          cache("*.yaml", UNCHECKED),
          cache("staging", UNCHECKED));

  /** In each folder of {@code services}. */
  static final List<StateEntry> EACH_MODULE =
      List.of(cache("run", UNCHECKED).notSaved(), cache("config", UNCHECKED));

  private CoreState() {}
}
