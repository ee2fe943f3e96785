package community.cloudy.agent.released;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state files whose JSON fields are named after the components of a Java record. */
final class StoredRecords {
  private static final ObjectMapper JSON = Mappers.LENIENT;

  /** Each file of the state folder, and its type. A dot stands for {@code community.cloudy.} */
  private static final String TABLE =
      """
      adopted.json                            List<.containers.Adopted$Entry>
      backups/**/reading.json                 .containers.backup.Scrub$Reading
      backups/**/damage.json                  .containers.backup.Scrub$Damage
      backups/damaged.json                    .containers.backup.Integrity$Archives
      images.json                             Map<.containers.images.FetchedImages$Entry>
      invitations.json                        .agent.invite.Invitations$Stored
      peers/router-mappings.json              .agent.peers.RouterMapping$Stored
      updates.json                            .agent.updates.Updates$Kept
      stacks/.state/.access/*.json            .containers.access.StackAccess
      stacks/.state/.tenants.json             .containers.tenants.Tenancy$Stored
      stacks/.state/.work/*.restoring         .containers.data.Exchanges$Note
      stacks/.state/backups.evicted           .containers.backup.Schedules$Evicted
      stacks/.state/backups.images            .containers.backup.ImageEvidence$Confirmed
      stacks/.state/tenants.images            .containers.tenants.TenantImages$Pulled
      stacks/.state/*/backup-baseline.json    .containers.backup.Baseline
      stacks/.state/*/backup-due.json         .containers.backup.Schedules$Request
      stacks/.state/*/backup-places.json      .containers.backup.Coverage$State
      stacks/.state/*/kills.json              .containers.stacks.deploy.Kills
      stacks/.state/*/maintenance.json        .containers.activation.Maintenance$Saved
      stacks/.state/*/stack.json              .containers.stacks.Journal
      stacks/.state/*/upgrade.json            .containers.apps.UpgradeRecord
      stacks/.state/*/versions/*/about.json   .containers.stacks.Versions$About
      stacks/.state/*/versions/*/images.json  List<.containers.stacks.ImagePin>
      services/agreements.json                .services.spi.peer.Agreements$Stored
      services/*/seal.json                    .services.spi.Seal
      services/bind/public-names.json         .services.bind.live.PublicRecords$Owners
      services/bind/{serials,served}.json     Map<.services.bind.zone.Serials$Given>
      services/copies/copies.json             .services.copies.neighbours.Ledger
      services/copies/disks.json              .services.copies.neighbours.KnownDisks$Ids
      services/copies/guests.json             .services.copies.store.Guests$Book
      services/graphs/community.json          Map<.services.graphs.watch.Neighbours$Known>
      services/images/shared.json             Map<.services.images.store.Ledger$Month>
      services/relay/guests.json              .services.relay.Guests$Kept
      services/standin/ended.json             .services.standin.FailoverControllers$Ended
      services/standin/pacts/*.json           .services.standin.FailoverState
      services/syncthing/last-*.json          .services.syncthing.StaleDevices$Times
      services/tally/counts.json              .services.tally.Counts$Kept
      services/tally/members.json             .services.tally.Members$Kept
      services/watch/tested.json              .services.watch.DeliveryTests$Accepted
      services/watch/wards.json               .services.watch.Wards$Kept
      services/web/own/access.json            .services.web.SiteAccess$State
      services/web/own/access/*.json          .containers.access.StackAccess
      services/web/own/acme-attempts.json     .services.web.acme.Attempts
      services/web/own/acme-certificate.json  .services.web.acme.Issued
      services/web/own/home-ports.json        .services.web.HomePorts$Stored
      services/web/own/issuers.json           .services.web.AppIssuers$Stored
      services/web/own/lodgers.json           .services.web.Lodgers$Kept
      services/web/own/standby/*/export.json  .auth.AccountExport
      """;

  /** The types, by glob. */
  static final Map<String, JavaType> TYPES = new LinkedHashMap<>();

  static {
    TABLE.lines().map(it -> it.split(" +")).forEach(row -> TYPES.put(row[0], type(row[1])));
  }

  private StoredRecords() {}

  private static JavaType type(String name) {
    return JSON.getTypeFactory()
        .constructFromCanonical(
            name.replaceFirst("(^|<)\\.", "$1community.cloudy.")
                .replace("List<", "java.util.List<")
                .replace("Map<", "java.util.Map<java.lang.String,"));
  }

  /** Returns each field and enum constant that can be stored, after the glob of its file. */
  static Set<String> names() {
    Set<String> names = new TreeSet<>();
    TYPES.forEach((glob, type) -> names(glob + " ", type).forEach(names::add));
    return names;
  }

  private static Stream<String> names(String path, JavaType type) {
    if (type.isMapLikeType() && type.getKeyType().isEnumType()) {
      return Stream.concat(
          names(path + " key", type.getKeyType()), names(path + "/*", type.getContentType()));
    } else if (type.isContainerType()) {
      return names(path + "/*", type.getContentType());
    } else if (type.isEnumType()) {
      return Stream.of(type.getRawClass().getEnumConstants())
          .map(it -> path + " = " + JSON.valueToTree(it).asText());
    } else if (!type.isRecordType()) {
      return Stream.of(path);
    }
    return JSON.getDeserializationConfig().introspect(type).findProperties().stream()
        .filter(it -> it.hasConstructorParameter())
        .flatMap(it -> names(path + "/" + it.getName(), it.getPrimaryType()));
  }
}
