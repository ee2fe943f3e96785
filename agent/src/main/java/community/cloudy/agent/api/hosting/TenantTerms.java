package community.cloudy.agent.api.hosting;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.containers.AppsHost;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.auth.Account;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.tenants.Quota;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.services.spi.json.Doc;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes or ends the hosting of one tenant. Methods block. */
record TenantTerms(Hosting hosting, Jobs jobs, String login) {
  record TenantChange(
      @Doc("Whether their apps are stopped. They can still download them.")
          Optional<Boolean> suspended,
      @Doc(
              value =
                  "The day on which their apps stop and their data may be removed; `none` withdraws the notice.",
              pattern = "none|[0-9]{4}-[0-9]{2}-[0-9]{2}")
          Optional<String> until,
      @Doc("The message shown to them while suspended or under notice.") Optional<String> note,
      @Doc("The disk can only grow, and only while they are suspended.")
          Optional<QuotaChange> quota) {}

  void change(TenantChange asked, Progress progress) {
    Tenancy tenancy = hosting.tenancy();
    Tenant before = tenancy.get(login);
    String until =
        asked.until().map(it -> it.equals("none") ? "" : notice(it, before)).orElse(before.until());
    Quota quota = asked.quota().map(it -> it.over(before.quota())).orElse(before.quota());
    Tenant.State state =
        asked
            .suspended()
            .map(it -> it ? Tenant.State.SUSPENDED : Tenant.State.ACTIVE)
            .orElse(before.state());
    if (quota.memory() < before.quota().memory() && quota.memory() < hosting.memoryUsed(before)) {
      throw new ApiException(
          ProblemCode.CONFLICT,
          Message.of("tenant-memory-in-use", hosting.memoryUsed(before) >> 20));
    }
    if (quota.disk() != before.quota().disk()) {
      grow(before, quota);
    }
    String note =
        state == Tenant.State.ACTIVE && until.isEmpty() ? "" : asked.note().orElse(before.note());
    tenancy.change(login, it -> it.with(quota, state, until, note));
    hosting.publish();
    follow(progress);
  }

  private String notice(String day, Tenant tenant) {
    LocalDate today = hosting.tenancy().today();
    LocalDate earliest = tenant.until().isEmpty() ? today : LocalDate.parse(tenant.until());
    try {
      if (!LocalDate.parse(day).isBefore(earliest)) {
        return day;
      }
    } catch (DateTimeException e) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("tenant-notice-day", earliest));
    }
    throw new ApiException(ProblemCode.CONFLICT, Message.of("tenant-notice-day", earliest));
  }

  private void grow(Tenant tenant, Quota quota) {
    Tenancy tenancy = hosting.tenancy();
    if (quota.disk() < tenant.quota().disk() || tenant.state() != Tenant.State.SUSPENDED) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("tenant-disk-change"));
    }
    tenancy.change(login, it -> it.with(quota, it.state(), it.until(), it.note()));
    try {
      tenancy.host().isolation().grow(tenant.number(), quota.disk());
    } catch (RefusedException e) {
      tenancy.change(login, it -> it.with(tenant.quota(), it.state(), it.until(), it.note()));
      throw e;
    }
  }

  /** A stack that is busy keeps no other running, and its hold stops it afterwards. */
  private void follow(Progress progress) {
    Tenant tenant = hosting.tenancy().get(login);
    if (tenant.hold(hosting.tenancy().today()).isPresent()) {
      cancelJobs();
    }
    List<RefusedException> failures = new ArrayList<>();
    for (String stack : hosting.stacks(tenant)) {
      try {
        hosting.host().stacks().forBackups().afterBackup(stack, progress);
        hosting.host().stacks().followHolds(stack, progress);
      } catch (RefusedException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  private void cancelJobs() {
    TenantView view = new TenantView(hosting.node(), login);
    jobs.cancelAll(job -> view.ownsJob(job.action(), job.object()));
  }

  void handOver(String typed) {
    String to =
        hosting
            .node()
            .people()
            .accounts()
            .names()
            .resolve(typed)
            .map(Account::login)
            .filter(hosting::hasAccount)
            .orElseThrow(
                () ->
                    new ApiException(
                        ProblemCode.CONFLICT,
                        Message.of("tenant-no-account", Printable.of(typed))));
    hosting.tenancy().handOver(login, to);
    TenantView view = new TenantView(hosting.node(), to);
    jobs.cancelAll(job -> job.by().equals(login) && view.ownsJob(job.action(), job.object()));
    handOverAccess(view, to);
    hosting.host().stacks().access().enforce();
  }

  /** An app that was installed for its tenant alone follows; a list that somebody wrote stays. */
  private void handOverAccess(TenantView view, String to) {
    HostPeople people =
        new HostPeople(hosting.node().people(), hosting.node().config().auth().ldap());
    List<String> former = List.of(people.portable(login));
    List<String> next = List.of(people.portable(to));
    hosting
        .host()
        .stacks()
        .access()
        .change(
            all ->
                all.replaceAll(
                    (stack, access) ->
                        access.map(
                            (service, site) -> {
                              AccessRule rule = site.rule();
                              return view.ownsStack(stack)
                                      && site.setting().isEmpty()
                                      && rule.accounts().equals(former)
                                  ? site.with(
                                      new AccessRule(
                                          rule.kind(),
                                          next,
                                          rule.groups(),
                                          rule.node(),
                                          rule.directory()))
                                  : site;
                            })));
  }

  /**
   * Frees their place at their own wish. They remove each app first, so that none is lost by
   * mistake.
   */
  void leave(boolean deleteBackups) {
    Tenant tenant = hosting.tenancy().get(login);
    hosting.host().apps().backups().disk().check(Message.of("action-list-backups"));
    if (!hosting.stacks(tenant).isEmpty()) {
      throw new ApiException(
          ProblemCode.CONFLICT,
          Message.of("tenant-leave-apps", String.join(", ", hosting.stacks(tenant))));
    } else if (!deleteBackups && !backups(tenant).isEmpty()) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("tenant-leave-backups"));
    }
    delete(tenant, Progress.NONE);
  }

  /** Deletes their stacks, backups and disk. Repeating it finishes one that was cut short. */
  void remove(Progress progress) {
    Tenancy tenancy = hosting.tenancy();
    Tenant tenant = tenancy.get(login);
    AppsHost apps = hosting.host().apps();
    apps.backups().disk().check(Message.of("action-list-backups"));
    if (!tenant.hasEnded(tenancy.today())
        && !(hosting.stacks(tenant).isEmpty() && backups(tenant).isEmpty())) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("tenant-needs-notice", login));
    }
    delete(tenant, progress);
  }

  private void delete(Tenant tenant, Progress progress) {
    Tenancy tenancy = hosting.tenancy();
    AppsHost apps = hosting.host().apps();
    tenancy.change(
        login, it -> it.state() == Tenant.State.ACTIVE ? it.with(Tenant.State.SUSPENDED) : it);
    follow(progress);
    hosting.stacks(tenant).forEach(stack -> hosting.host().stacks().remove(stack, false, progress));
    backups(tenant).forEach(it -> apps.backups().delete(it.id()));
    tenancy
        .images(hosting.host().engine(), tenant)
        .prune(hosting.host().stacks().pinnedImages().needed());
    apps.backups().imports().discard(tenant);
    tenancy.remove(login);
    hosting.publish();
  }

  private List<SavedStack> backups(Tenant tenant) {
    return hosting.host().apps().backups().tenants().of(tenant);
  }
}
