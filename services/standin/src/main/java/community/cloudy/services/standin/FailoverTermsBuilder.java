package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.stacks.Obstacle;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.carry.Doorway;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** On the primary, checks that an app can fail over, builds its terms and keeps them up to date. */
record FailoverTermsBuilder(ModuleContext context) {
  List<Obstacle> obstacles(String app) {
    if (!context.apps().has(app)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("stack-not-found", app));
    }
    List<String> addresses = new ArrayList<>(List.of(context.address().getHostAddress()));
    if (!context.listenAddress().equals(context.address())) {
      addresses.add(context.listenAddress().getHostAddress());
    }
    context.doorway().flatMap(Doorway::name).ifPresent(addresses::add);
    return context.apps().obstacles(app, addresses);
  }

  /**
   * Refuses an app that cannot run on another node.
   *
   * @param hasStandby whether it is to fail over, and not only to be moved
   * @param anyway whether to accept an app that would behave differently there
   * @return notes for the owner, one sentence each
   */
  List<String> check(String app, String neighbour, boolean hasStandby, boolean anyway) {
    List<Obstacle> all = new ArrayList<>(obstacles(app));
    List<Doorway.Site> sites = sites(app);
    if (hasStandby && (context.doorway().flatMap(Doorway::name).isEmpty() || sites.isEmpty())) {
      all.add(new Obstacle(Message.of("standin-no-padlock").toString(), false));
    }
    Doorway.Logins logins = logins(app, sites, Doorway.Logins.NONE);
    if (!FailoverTerms.Names.fit(sites)) {
      all.add(new Obstacle("It has too many web sites.", true));
    }
    boolean isFatal = all.stream().anyMatch(Obstacle::fatal);
    List<String> notes = new ArrayList<>(all.stream().map(Obstacle::reason).toList());
    if (isFatal || (!all.isEmpty() && !anyway)) {
      Message reasons = Message.join(" ", notes.stream().map(Message::uncoded).toList());
      throw isFatal
          ? new ServiceException(Code.INVALID, Message.of("standin-cannot", app, reasons))
          : new ServiceException(Code.CONFLICT, Message.of("standin-not-the-same", app, reasons));
    }
    if (!logins.equals(Doorway.Logins.NONE)) {
      notes.add(Message.of("standin-accounts-sent", neighbour).toString());
    }
    return notes;
  }

  /** Does the same for a request for a standby. */
  List<String> check(FailoverCommands.StandbyRequest request) {
    boolean isReadOnly = !request.writable() && !request.throwAway();
    boolean isUseless =
        isReadOnly
            && context.apps().has(request.app())
            && !context.apps().readRules(request.app()).usable();
    Message useless =
        Message.of("standin-needs-writes", request.app(), Message.of("standin-writable-risk"));
    if (request.writable() && request.throwAway()) {
      throw new ServiceException(Code.INVALID, Message.of("standin-writable-or-throw-away"));
    } else if (isUseless && !request.anyway()) {
      throw new ServiceException(Code.CONFLICT, useless);
    }
    List<String> notes = check(request.app(), request.neighbour(), true, request.anyway());
    if (isUseless || request.writable()) {
      notes.add((isUseless ? useless : Message.of("standin-writable-risk")).toString());
    }
    context
        .find(FrontDoor.class)
        .flatMap(proxy -> proxy.login(request.app()))
        .filter(it -> !context.doorway().flatMap(Doorway::name).equals(Optional.of(it.host())))
        .ifPresent(it -> notes.add(Message.of("standin-name-stays", it.url()).toString()));
    if (context.catalogue().ofTypes("dnsservice").stream()
        .allMatch(it -> it.node().equals(context.node()))) {
      notes.add(Message.of("standin-only-dns", request.neighbour()).toString());
    }
    return notes;
  }

  private Doorway.Logins logins(String app, List<Doorway.Site> sites, Doorway.Logins before) {
    return context.doorway().map(proxy -> proxy.logins(app, sites, before)).orElse(before);
  }

  /** Accounts go only to a standby that has agreed. */
  private Doorway.Logins logins(FailoverController controller, List<Doorway.Site> sites) {
    FailoverTerms terms = controller.state().terms();
    Doorway.Logins logins = logins(terms.app(), sites, terms.names().logins());
    boolean takes =
        controller
            .lastPeerStatus()
            .filter(it -> it.consent() == FailoverState.Consent.YES)
            .isPresent();
    return takes && terms.promise().accounts() ? logins : logins.withAccounts("");
  }

  /** Returns the terms for an app that has none yet. */
  FailoverTerms terms(String app, String neighbour, FailoverTerms.Policy policy) {
    Service at =
        FailoverProtocol.announced(context, neighbour)
            .filter(it -> !it.node().equals(context.node()))
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.NOT_FOUND, Message.of("standin-peer-absent", neighbour)));
    if (Labels.ofNode(context.node()).isEmpty() || Labels.ofNode(neighbour).isEmpty()) {
      throw new ServiceException(Code.INVALID, Message.of("standin-needs-dns-names"));
    }
    byte[] random = new byte[32];
    context.random().nextBytes(random);
    return new FailoverTerms(
        app,
        new FailoverTerms.Party(context.node(), context.key()),
        FailoverProtocol.party(at),
        Base64.getUrlEncoder().withoutPadding().encodeToString(random),
        context.apps().size(app),
        policy,
        new FailoverTerms.Names(sites(app), "", ""));
  }

  /** Omits no site for having too many names: on the standby it would be open to everybody. */
  private List<Doorway.Site> sites(String app) {
    List<Doorway.Site> all = context.doorway().map(proxy -> proxy.sites(app)).orElse(List.of());
    boolean fit = FailoverTerms.Names.fit(all);
    return all.stream()
        .flatMap(
            site ->
                context.apps().containerPort(app, site.at().port()).stream()
                    .map(port -> (fit ? site : site.byFirstName()).at("", port)))
        .toList();
  }

  /** Updates host names, certificate and access rules from the reverse proxy. */
  void renew(FailoverController controller) {
    controller.retries().run(RetryTracker.Kind.ROUTING, () -> renewNames(controller));
  }

  private void renewNames(FailoverController controller) {
    FailoverTerms terms = controller.state().terms();
    // Locked accounts must reach the standby even while Docker is down.
    List<Doorway.Site> now = context.apps().canRun() ? sites(terms.app()) : List.of();
    // A stopped app has no sites, and a site that is omitted would be open to everybody.
    List<Doorway.Site> sites =
        Stream.concat(
                now.stream(),
                terms.names().sites().stream()
                    .filter(old -> now.stream().noneMatch(it -> overlap(it, old))))
            .toList();
    FailoverTerms.Names plain = new FailoverTerms.Names(sites, terms.names().certificate(), "");
    Optional<String> key =
        controller.peerStatus().map(PeerStatus::door).filter(it -> !it.isEmpty());
    Optional<Doorway> proxy = context.doorway().filter(it -> it.name().isPresent());
    boolean isSame = plain.labels().equals(terms.names().labels());
    String certificate =
        key.isPresent() && proxy.isPresent() && !sites.isEmpty()
            ? proxy.get().vouch(plain.labels(), key.get(), plain.certificate())
            : isSame ? plain.certificate() : "";
    byte[] permit = terms.with(plain).delegation().permit(Delegation.key(terms.neighbour().key()));
    String signature =
        isSame && !terms.names().permit().isEmpty()
            ? terms.names().permit()
            : Base64.getEncoder().encodeToString(context.sign(permit));
    ReadRules rules =
        context.apps().has(terms.app())
            ? context.apps().readRules(terms.app())
            : terms.names().rules();
    FailoverTerms.Names names =
        new FailoverTerms.Names(sites, certificate, signature, logins(controller, sites), rules);
    controller.stateStore().change(it -> it.with(it.terms().with(names)));
  }

  private static boolean overlap(Doorway.Site one, Doorway.Site other) {
    return one.service().equals(other.service())
        || one.labels().stream().anyMatch(other.labels()::contains);
  }
}
