package community.cloudy.agent.api.hosting;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.DashboardUrl;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.community.HostingOffers;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.containers.tenants.HostingOffer;
import community.cloudy.containers.tenants.Isolation;
import community.cloudy.containers.tenants.Quota;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.containers.tenants.TenantSandbox;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Tally;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps tenants isolated, and the node's offer true. Methods block. */
public record Hosting(Node node, ContainerHost host) {
  private static final Logger log = LoggerFactory.getLogger(Hosting.class);

  /** The tally's one taker for all tenants: their names are not the community's business. */
  private static final String TAKER = "(tenants)";

  /** Checks the isolation every minute, until what is returned is closed. */
  public AutoCloseable start() {
    TaskQueue timer = TaskQueue.serial("hosting");
    var unused =
        Recurring.begin(
            timer, Duration.ZERO, Duration.ofMinutes(1), this::check, log, "check the hosting");
    var unusedToo =
        Recurring.begin(
            timer,
            Duration.ofSeconds(30),
            Duration.ofSeconds(10),
            this::publish,
            log,
            "announce the hosting");
    return timer;
  }

  Tenancy tenancy() {
    return host.stacks().tenancy();
  }

  private boolean isInUse() {
    return tenancy().offer().open() || !tenancy().present().isEmpty();
  }

  private void check() {
    if (!isInUse()) {
      return;
    }
    try {
      tenancy().host().isolation().check();
      tenancy().failure(Optional.empty());
    } catch (RefusedException e) {
      tenancy().failure(Optional.of(e.message()));
      return;
    }
    for (Tenant tenant : tenancy().present()) {
      try {
        tenancy().mount(tenant.login());
      } catch (RefusedException e) {
        // Their stacks wait for the missing disk, which is an issue of its own.
        log.warn("Disk not mounted tenant={} reason={}", tenant.login(), e.getMessage());
      }
    }
  }

  /** Brings the announcement and the tally up to date. */
  void publish() {
    HostingOffer offer = tenancy().offer();
    HostingOffers offers = new HostingOffers(node.community());
    Optional<URI> url = offer.open() && problem().isEmpty() ? url() : Optional.empty();
    url.ifPresentOrElse(
        it -> offers.announce(it, offer, tenancy().free().places(offer.each())), offers::withdraw);
    List<Tenant> tenants = tenancy().present();
    node.modules()
        .tally()
        .gave(Tally.Kind.APPS, TAKER, tenants.stream().mapToLong(it -> stacks(it).size()).sum());
    node.modules()
        .tally()
        .gave(Tally.Kind.ROOM, TAKER, tenants.stream().mapToLong(this::diskUsed).sum());
  }

  /** Returns where members log in: the reverse proxy, once it serves the dashboard by HTTPS. */
  private Optional<URI> url() {
    return DashboardUrl.proxied(node);
  }

  /** Returns why the node cannot host now, as far as it has checked. */
  Optional<Message> problem() {
    return tenancy()
        .failure()
        .filter(any -> isInUse())
        .or(
            () ->
                url().isPresent()
                    ? Optional.empty()
                    : Optional.of(Message.of("hosting-needs-proxy")));
  }

  /** Changes the offer. An open one needs proof that a disk can be made behind the firewall. */
  void offer(HostingOffer offer) {
    if (offer.open()) {
      Isolation isolation = tenancy().host().isolation();
      isolation.check();
      try {
        isolation.mount(0, 16L << 20);
      } finally {
        isolation.remove(0);
      }
      tenancy().failure(Optional.empty());
      if (url().isEmpty()) {
        throw new ApiException(ProblemCode.CONFLICT, Message.of("hosting-needs-proxy"));
      }
      requireCapacity(offer.total(), isolation.disk(0).resolveSibling(""));
    }
    tenancy().offer(offer);
    publish();
  }

  private void requireCapacity(Quota total, Path disks) {
    long disk =
        host.apps().floor().room(disks)
            + tenancy().present().stream().mapToLong(it -> it.quota().disk()).sum();
    int processors = Runtime.getRuntime().availableProcessors();
    long memory = AppInstaller.memory();
    if (total.memory() > memory || total.millicpus() > 1000L * processors || total.disk() > disk) {
      throw new ApiException(
          ProblemCode.FULL, Message.of("hosting-beyond-box", memory >> 20, processors, disk >> 20));
    }
  }

  List<String> stacks(Tenant tenant) {
    return tenant.stacks().keySet().stream().filter(host.stacks()::keeps).sorted().toList();
  }

  long memoryUsed(Tenant tenant) {
    return TenantSandbox.memory(host.engine(), tenant).values().stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  /** Counts the file system's own structures too; 0 while it is not mounted. */
  long diskUsed(Tenant tenant) {
    File disk = tenancy().host().isolation().disk(tenant.number()).toFile();
    return new File(disk, "lost+found").exists()
        ? Math.max(0, tenant.quota().disk() - disk.getUsableSpace())
        : 0;
  }

  /** Tells whether somebody can log in as that tenant. */
  boolean hasAccount(String login) {
    return new TenantView(node, login).hasTenantAccount();
  }

  /** Says so if a login has a place here that nobody can use. */
  public Optional<Message> orphaned(String login) {
    return tenancy()
        .find(login)
        .filter(it -> it.state() != Tenant.State.REMOVED && !hasAccount(login))
        .map(
            it ->
                Message.of(
                    "tenant-orphaned",
                    login,
                    stacks(it).isEmpty() ? "0" : String.join(", ", stacks(it))));
  }

  /** Returns what the owner must act on. */
  public List<Issue> issues() {
    Instant now = node.clock().instant();
    List<Issue> issues = new ArrayList<>();
    if (isInUse()) {
      problem().ifPresent(why -> issues.add(Issue.failing("hosting", why, now)));
    }
    for (Tenant tenant : tenancy().present()) {
      if (tenant.hasEnded(tenancy().today())) {
        issues.add(
            Issue.warning(
                "tenant " + tenant.login(),
                Message.of("tenant-removable", tenant.until(), tenant.login()),
                now));
      } else {
        orphaned(tenant.login())
            .ifPresent(why -> issues.add(Issue.warning("tenant " + tenant.login(), why, now)));
      }
    }
    return issues;
  }
}
