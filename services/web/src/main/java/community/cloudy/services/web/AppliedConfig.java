package community.cloudy.services.web;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.web.acme.PublicCertificate;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.login.Doorkeeper;
import community.cloudy.services.web.login.Places;
import community.cloudy.services.web.openid.Provider;
import community.cloudy.services.web.settings.Fingerprint;
import community.cloudy.services.web.settings.WebSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the reverse proxy serves now, and the one way to change it. Thread-safe. */
final class AppliedConfig {
  private static final Logger log = LoggerFactory.getLogger(WebInstance.class);

  private final ModuleContext context;
  private final String label;
  private final WebFolders folders;
  private final WebFiles files;
  private final Plan plan;
  private final Provider provider;
  private final Doorkeeper doorkeeper;
  private final StandbyLogins standby;
  private final PublicCertificate acme;
  private final Object learning = new Object();
  private volatile WebSettings settings;
  private volatile OwnCertificate own;
  private volatile Plan.Made made = Plan.Made.NOTHING;
  private volatile Known known = Known.NOTHING;
  private volatile Optional<Plan.Made> tried = Optional.empty();
  private volatile Optional<NodeChain> unconfirmed = Optional.empty();
  private boolean stopped;

  /** Whether Caddy's files lack a maintenance page that {@link #made} has. */
  private boolean reopened;

  AppliedConfig(
      ModuleContext context,
      String label,
      WebFolders folders,
      WebFiles files,
      Plan plan,
      Provider provider,
      Doorkeeper doorkeeper,
      StandbyLogins standby,
      PublicCertificate acme,
      WebSettings first,
      OwnCertificate certificate) {
    this.context = context;
    this.label = label;
    this.folders = folders;
    this.files = files;
    this.plan = plan;
    this.provider = provider;
    this.doorkeeper = doorkeeper;
    this.standby = standby;
    this.acme = acme;
    settings = first;
    own = certificate;
  }

  /** Not under the lock of {@link #apply}, which waits for Caddy. */
  void learn(UnaryOperator<Known> news) {
    Known before;
    synchronized (learning) {
      before = known;
      known = news.apply(known);
    }
    if (!before.equals(known)) {
      context.changed();
    }
  }

  /** One at a time: what is made of settings must not be applied after others have been. */
  synchronized void apply(WebSettings wanted) {
    if (wanted.root().isPresent()) {
      unconfirmed.ifPresent(chain -> take(chain, wanted.root()));
      unconfirmed = Optional.empty();
    }
    boolean moved = !wanted.zone().equals(settings.zone());
    OwnCertificate certificate =
        moved ? new OwnCertificate(folders, label, wanted.zone().text()) : own;
    try {
      apply(
          wanted,
          certificate,
          plan.make(wanted, certificate, acme.issued(wanted.publicCertificate())));
    } catch (ServiceException e) {
      learn(before -> before.refusing(String.valueOf(e.getMessage())));
      throw e;
    }
  }

  /** Makes the door another; it stays as it is if that fails. */
  private void apply(WebSettings wanted, OwnCertificate certificate, Plan.Made now) {
    tried = Optional.of(now);
    files.apply(now.door(), new Page(context.node(), now.door(), now.listed(), now.roots()));
    settings = wanted;
    own = certificate;
    made = now;
    reopened = false;
    Map<String, List<String>> asking = new TreeMap<>(now.asking());
    plan.lodgers().all().forEach(it -> asking.remove(it.stack()));
    provider.clients().serve(asking);
    provider.keepIssuers(plan.issuers()::hosts, now.door().first().name());
    Places places =
        Places.of(now.door(), now.sites().byId(), now.lodgers().allowed(), now.lodgers().tenants())
            .with(now.lodgers().carried(), now.door().first().name());
    standby.serve(plan.lodgers().all(), now, places, wanted.zone().text());
    doorkeeper.serve(places);
    folders.tidy(now.door().certificates());
    learn(before -> before.refusing("").withGivenEnds(now.givenEnds()));
    context.changed();
  }

  /** What failed is tried again every minute. */
  synchronized void follow(boolean again) {
    if (stopped) {
      return;
    }
    try {
      Plan.Made now = plan.make(settings, own, acme.issued(settings.publicCertificate()));
      if ((reopened || !now.equals(made)) && (again || !Optional.of(now).equals(tried))) {
        apply(settings, own, now);
      }
      if (now.equals(made)) {
        learn(before -> before.staying(""));
      }
    } catch (ServiceException e) {
      String reason = String.valueOf(e.getMessage());
      for (String stack : made.door().maintenance().stacks().values()) {
        reopened |= !context.stacksInMaintenance().contains(stack) && files.reopen(stack);
      }
      learn(before -> before.refusing(reason).staying(reason));
      log.warn("Caddy keeps its previous settings: {}", e.getMessage());
    }
  }

  /** Takes what was fetched from another node; a first root waits for the owner to confirm it. */
  void take(NodeChain chain) {
    take(chain, settings.root());
  }

  private void take(NodeChain chain, Optional<Fingerprint> root) {
    try {
      if (root.isEmpty() && own.chain().isEmpty()) {
        chain.check(label, settings.zone().text(), own.key());
        unconfirmed = Optional.of(chain);
        context.changed();
        return;
      }
      own.accept(chain, root);
      log.info("Installed a signed certificate name={} until={}", chain.name(), chain.ends());
      learn(before -> before.doubting(""));
    } catch (IllegalArgumentException e) {
      learn(before -> before.doubting("a certificate was not taken: " + e.getMessage()));
    }
  }

  /** Applies the settings again if {@code hasChanged} says so; no other change comes between. */
  synchronized void applyIf(BooleanSupplier hasChanged) {
    if (hasChanged.getAsBoolean()) {
      apply(settings);
    }
  }

  /** Waits for a reload in progress, which would fail without Caddy and roll its files back. */
  synchronized void stop() {
    stopped = true;
  }

  /** Returns the fingerprint of the root that has signed this node and waits for its owner. */
  Optional<String> unconfirmedRoot() {
    return unconfirmed
        .filter(any -> own.chain().isEmpty())
        .map(it -> NodeChain.fingerprint(it.root()));
  }

  WebSettings settings() {
    return settings;
  }

  OwnCertificate own() {
    return own;
  }

  Plan.Made made() {
    return made;
  }

  Known known() {
    return known;
  }
}
