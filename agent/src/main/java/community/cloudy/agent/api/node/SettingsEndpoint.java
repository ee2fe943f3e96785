package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.invite.Invited;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.Lockouts;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.json.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Changes what the doctor advises to change of the node itself, for who has no terminal. */
final class SettingsEndpoint {
  private final Node node;
  private final Blocking blocking;

  record NodeChange(
      @Doc(
              value =
                  "The box's display name; empty for none. Its name in addresses does not change.",
              max = 40)
          Optional<String> title,
      @Doc(value = "gossip.join.", max = 32) Optional<List<String>> join,
      @Doc("gossip.advertise.") Optional<String> advertise,
      @Doc("The community's gossip key, in base64.") Optional<String> gossipKey,
      @Doc("Makes gossip listen on all addresses, so that it follows address changes.")
          boolean followAddress,
      @Doc("Serves the API over HTTPS, with the node's own certificate.") boolean https,
      @Doc("Requires StartTLS for LDAP.") boolean startTls) {}

  record NodeChanged(@Doc("Whether the change needs a restart of the agent.") boolean restart) {}

  SettingsEndpoint(Node node, Blocking blocking) {
    this.node = node;
    this.blocking = blocking;
  }

  CompletableFuture<Reply> change(Call call) {
    NodeChange asked = call.body().as(NodeChange.class);
    return blocking.run(() -> Reply.json(change(asked)));
  }

  private synchronized NodeChanged change(NodeChange asked) {
    NodeDropIn file = node.dropIns().node();
    Map<String, Object> keys = keys(asked, file);
    boolean restart = !keys.isEmpty();
    asked
        .title()
        .map(title -> Printable.of(title.strip()))
        .ifPresent(
            title -> {
              // First, for that finds out whether there is room among the tags.
              node.community().updateTags(Map.of(Community.TITLE, title), Set.of()).join();
              keys.put("gossip.tags." + Community.TITLE, title);
            });
    file.set(keys);
    return new NodeChanged(restart);
  }

  private Map<String, Object> keys(NodeChange asked, NodeDropIn file) {
    Map<String, Object> keys = new TreeMap<>();
    asked.join().ifPresent(Invited::refuseAmong);
    asked.join().ifPresent(join -> keys.put("gossip.join", join));
    asked.advertise().ifPresent(address -> keys.put("gossip.advertise", address));
    asked
        .gossipKey()
        .ifPresent(key -> keys.put("gossip.encrypt_key_file", file.keep(key.strip()).toString()));
    if (asked.followAddress()) {
      keys.put("gossip.bind", "0.0.0.0:" + node.config().gossip().bind().port());
    }
    if (asked.https()) {
      SelfSignedCertificate own = certificate();
      keys.put("api.tls.certificate", own.certificate().toString());
      keys.put("api.tls.key", own.key().toString());
      keys.put("api.insecure", false);
    }
    if (asked.startTls()) {
      node.config().auth().ldap().ifPresent(this::tryStartTls);
      keys.put("auth.ldap.start_tls", true);
      keys.put("auth.ldap.allow_plain", false);
    }
    return keys;
  }

  /** The dashboard restarts the agent at once, and cannot undo this setting. */
  private void tryStartTls(LdapConfig ldap) {
    List<String> out =
        Lockouts.unreachable(
            node.people().folder().resolve("accounts"),
            ldap.withStartTls(),
            node.config().auth().roles());
    if (!out.isEmpty()) {
      throw new ApiException(
          ProblemCode.CONFLICT, Message.of("lockout-start-tls", Lockouts.named(out)));
    }
  }

  private SelfSignedCertificate certificate() {
    try {
      return SelfSignedCertificate.in(
          node.config().node().data().resolve("tls"),
          node.community().localMember().name(),
          List.of(node.community().address()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Answers first: the caller is to know that it was heard. */
  CompletableFuture<Reply> restart(Call call) {
    call.body().end();
    return blocking.run(
        () -> {
          node.running().requireRestartable();
          CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(node.again());
          return Reply.json(new Doc.Nothing());
        });
  }
}
