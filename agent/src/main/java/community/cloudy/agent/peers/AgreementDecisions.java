package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.gossip.serf.Member;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.Direction;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.spi.peer.PeerRoute;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Carries out what the owner decides. Thread-safe; methods block while modules act. */
public final class AgreementDecisions implements AgreementExchange.Owner {

  private static final String SET_UP = "set_up.";
  private static final String DONE = "done.";

  private final Community community;
  private final ModuleHost modules;
  private final Agreements store;

  AgreementDecisions(Community community, ModuleHost modules) {
    this.community = community;
    this.modules = modules;
    store = modules.agreements();
  }

  /** Selects agreements with a node; an empty kind or subject selects all. */
  public record Selection(String node, String kind, String subject, Optional<Direction> direction) {
    boolean matches(Agreement it) {
      return (it.node().equalsIgnoreCase(node)
              || (node.length() >= 16 && it.key().startsWith(node)))
          && (kind.isEmpty() || it.kind().equalsIgnoreCase(kind))
          && (subject.isEmpty() || it.subject().equalsIgnoreCase(subject))
          && direction.orElse(it.direction()) == it.direction();
    }
  }

  @Override
  public boolean needsNoHandler(String kind) {
    return kind.equals(Agreement.BACKUP)
        || kind.equals(Agreement.TUNNEL)
        || modules.all().stream()
            .filter(it -> it.descriptor().id().equals(kind))
            .flatMap(it -> it.peerRoutes().stream())
            .anyMatch(it -> it.callers() == PeerRoute.Callers.AGREED);
  }

  @Override
  public Optional<AgreementHandler> handler(String kind) {
    return modules
        .running(kind)
        .map(it -> it.instance() instanceof AgreementHandler handler ? handler : null);
  }

  private AgreementHandler requireHandler(String kind) {
    return handler(kind)
        .orElseThrow(
            () -> new ServiceException(Code.CONFLICT, Message.of("agreement-no-module", kind)));
  }

  /** Asks a member. */
  public synchronized void ask(String called, String kind, Map<String, String> terms) {
    String self = community.localMember().name();
    String node =
        community.members().stream()
            .map(Member::name)
            .filter(it -> it.equalsIgnoreCase(called) && !it.equals(self))
            .max(Comparator.comparing(called::equals))
            .orElseThrow(
                () -> new ServiceException(Code.NOT_FOUND, Message.of("peer-unknown", called)));
    if (kind.equals(Relays.TYPE)) {
      askRelayAgain(node);
      return;
    } else if (!needsNoHandler(kind)) {
      requireHandler(kind).request(node, terms);
      return;
    }
    if (community
        .services()
        .node(node)
        .filter(it -> it.attributes().containsKey(HostPeers.PORT_ATTRIBUTE))
        .isEmpty()) {
      throw new ServiceException(Code.CONFLICT, Message.of("peer-no-port", node));
    } else if (kind.equals(Agreement.TUNNEL)) {
      OpenSsh.requireClient();
    } else if (kind.equals(Agreement.BACKUP)) {
      checkTerms(store.outgoing(kind, node, "").withTerms(terms));
    }
    new OwnRequests(store, kind).recheck(node);
    store
        .find(store.outgoing(kind, node, ""))
        .filter(Agreement::granted)
        .ifPresentOrElse(it -> askAgain(it, terms), () -> store.ask(kind, node, terms));
  }

  /** A setting of the proxy makes these requests, and never reopens a refusal. */
  private void askRelayAgain(String node) {
    OwnRequests own = new OwnRequests(store, Relays.TYPE);
    List<Agreement> closed =
        own.all().stream()
            .filter(it -> it.node().equals(node) && it.pursued() && !it.open())
            .toList();
    if (closed.isEmpty()) {
      throw new ServiceException(Code.INVALID, Message.of("agreement-own-command"));
    }
    closed.forEach(it -> own.ask(own.to(node, it.subject())));
  }

  private void askAgain(Agreement granted, Map<String, String> terms) {
    if (!granted.withTerms(terms).equals(granted)) {
      askNewTerms(granted, terms);
    }
    parts(granted)
        .filter(Agreement::lost)
        .forEach(
            it -> requireHandler(it.kind()).request(it.node(), granted.withTerms(terms).terms()));
  }

  private Stream<Agreement> parts(Agreement backup) {
    return store.all().stream()
        .filter(it -> isPart(it, backup) && backup.notes().containsKey(DONE + it.kind()));
  }

  /** The terms of a backup agreement are those of its parts, and a tunnel's are fixed. */
  private void askNewTerms(Agreement granted, Map<String, String> terms) {
    if (!List.of(Agreement.BACKUP, Agreement.TUNNEL).contains(granted.kind())) {
      OwnRequests requests = new OwnRequests(store, granted.kind());
      requests.ask(requests.to(granted.node(), "").withTerms(terms));
      return;
    }
    List<Agreement> parts =
        parts(granted)
            .filter(
                it -> !it.amends() && !Collections.disjoint(it.terms().keySet(), terms.keySet()))
            .toList();
    if (parts.isEmpty()) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("agreement-terms-fixed", granted.node()));
    }
    parts.forEach(it -> requireHandler(it.kind()).request(it.node(), terms));
  }

  /** Grants one request, on its own terms and these. */
  public synchronized void grant(Selection which, Map<String, String> terms) {
    List<Agreement> asked =
        store.all().stream()
            .filter(it -> which.matches(it) && it.direction() == Direction.INCOMING)
            .filter(
                it ->
                    it.state() == State.ASKED
                        || (it.state() == State.REFUSED
                            && !it.amends()
                            && !it.notes().containsKey(Agreement.CLOSED_THERE)
                            && !which.kind().isEmpty()
                            && !needsNoHandler(it.kind())))
            .toList();
    if (asked.isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("agreement-not-asked", which.node()));
    } else if (asked.size() > 1) {
      throw new ServiceException(Code.CONFLICT, Message.of("agreement-several", which.node()));
    } else if (!Agreements.areValid(asked.get(0).withTerms(terms).terms())) {
      throw new ServiceException(Code.INVALID, Message.of("agreement-terms"));
    }
    grant(asked.get(0).withTerms(terms));
  }

  private void grant(Agreement request) {
    Agreement granted = request.with(State.GRANTED).withNote(Agreement.END_OWED, "");
    if (!needsNoHandler(request.kind())) {
      requireHandler(request.kind()).grant(granted);
      boolean isStored = store.find(request).map(Agreement::granted).orElse(request.amends());
      if (!isStored) {
        store.grant(granted);
      }
      return;
    } else if (request.amends()) {
      store.grant(granted);
      return;
    }
    if (request.kind().equals(Agreement.TUNNEL)) {
      granted = TunnelHost.withSlot(granted, store);
    } else if (request.kind().equals(Agreement.BACKUP)) {
      checkTerms(granted);
      for (ServiceModule<?, ?> module : modules.all()) {
        String id = module.descriptor().id();
        JsonNode current = modules.settings(id).map(it -> it.json()).orElseGet(Json::object);
        module.checkGrant(granted, current, modules.folderOf(id));
      }
    }
    store.put(granted.withNote(Agreement.UNSENT, "yes"));
  }

  /**
   * Refuses or ends all that are selected. One that cannot end does not keep the others from it.
   */
  public synchronized void end(Selection which) {
    List<Agreement> open =
        store.all().stream().filter(it -> which.matches(it) && canEnd(it)).toList();
    if (open.isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("agreement-none", which.node()));
    }
    List<RefusedException> failures = new ArrayList<>();
    for (Agreement one : open) {
      try {
        store.find(one).filter(AgreementDecisions::canEnd).ifPresent(this::end);
      } catch (RefusedException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  @Override
  public synchronized void end(Agreement one) {
    boolean hasHandler = !one.amends() && !needsNoHandler(one.kind());
    Optional<AgreementHandler> handler = handler(one.kind()).filter(any -> hasHandler);
    handler.ifPresent(it -> it.end(one));
    if (hasHandler && handler.isEmpty()) {
      store.update(one, it -> it.withNote(Agreement.END_OWED, "yes"));
    }
    store.end(one);
    if (one.open()) {
      parts(one).filter(Agreement::pursued).forEach(this::end);
    }
  }

  /** Ending a lost one accepts the loss. */
  private static boolean canEnd(Agreement one) {
    return one.pursued() || one.lost();
  }

  private static boolean isPart(Agreement part, Agreement backup) {
    return part.direction() == backup.direction()
        && part.node().equals(backup.node())
        && part.key().equals(backup.key());
  }

  /** Returns the settings that a module wants for a backup agreement. */
  private Optional<ObjectNode> part(ServiceModule<?, ?> module, Agreement backup) {
    String id = module.descriptor().id();
    JsonNode current =
        modules
            .settings(id)
            .filter(any -> !backup.notes().containsKey(SET_UP + id))
            .map(it -> it.json())
            .orElseGet(Json::object);
    return module
        .backupSettings(backup, current)
        .filter(any -> module.backupNeeds().stream().allMatch(modules::offers))
        .map(keys -> keys.put("enabled", true));
  }

  /** Modules refuse terms that they cannot read. */
  private void checkTerms(Agreement backup) {
    modules.all().forEach(module -> part(module, backup));
  }

  /** Does what earlier decisions still need, and returns what stands in the way. */
  synchronized List<Issue> followUp(Instant now) {
    List<Issue> issues = new ArrayList<>();
    for (Agreement one : store.all()) {
      Map<String, Runnable> steps = new TreeMap<>();
      if (one.notes().containsKey(Agreement.END_OWED)) {
        handler(one.kind())
            .ifPresent(
                handler ->
                    steps.put(
                        one.kind(),
                        () -> {
                          handler.end(one);
                          store.update(one, it -> it.withNote(Agreement.END_OWED, ""));
                        }));
      } else if (one.kind().equals(Agreement.BACKUP) && one.granted()) {
        modules.all().stream()
            .filter(module -> !modules.isStarting(module.descriptor().id()))
            .forEach(
                module ->
                    steps.put(
                        module.descriptor().id(),
                        () ->
                            part(module, one)
                                .ifPresent(keys -> setUp(one, module.descriptor().id(), keys))));
      }
      if (one.direction() == Direction.INCOMING
          && one.state() == State.ASKED
          && (needsNoHandler(one.kind()) || one.amends())) {
        issues.add(
            Issue.warning(
                    "agreement " + one.node() + " " + one.kind(),
                    Message.of("agreement-asked", one.node(), one.kind()),
                    now)
                .withFix(Message.of("agreement-asked-fix", one.node())));
      }
      steps.forEach(
          (id, step) -> {
            try {
              step.run();
            } catch (RuntimeException e) {
              issues.add(
                  Issue.warning(
                      "agreement " + one.node() + " " + id,
                      Message.of("agreement-incomplete", one.node(), id, e),
                      now));
            }
          });
    }
    return issues;
  }

  /** Each step is taken once: the owner may undo it later, and one yes grants one request. */
  private void setUp(Agreement backup, String id, ObjectNode keys) {
    if (!backup.notes().containsKey(SET_UP + id)) {
      modules.configure(id, keys);
      store.update(backup, it -> it.withNote(SET_UP + id, "yes"));
    }
    Optional<AgreementHandler> handler = handler(id).filter(AgreementHandler::isPartOfBackup);
    if (handler.isEmpty() || backup.notes().containsKey(DONE + id)) {
      return;
    }
    if (backup.direction() == Direction.OUTGOING) {
      handler.get().request(backup.node(), backup.terms());
    } else {
      Optional<Agreement> part =
          store.list(id, Direction.INCOMING).stream()
              .filter(it -> isPart(it, backup) && it.open())
              .min(Comparator.comparing(Agreement::state));
      if (part.isEmpty()) {
        return;
      } else if (!part.get().granted()) {
        grant(withTermsOf(backup, part.get()));
      }
    }
    store.update(backup, it -> it.withNote(DONE + id, "yes"));
  }

  /** The other node must not get more by asking for it after the yes. */
  private static Agreement withTermsOf(Agreement backup, Agreement part) {
    Map<String, String> terms = new TreeMap<>(backup.terms());
    terms.keySet().retainAll(part.terms().keySet());
    return new Agreement(
        part.kind(),
        part.direction(),
        part.node(),
        part.key(),
        part.subject(),
        part.state(),
        terms,
        part.notes());
  }
}
