package community.cloudy.services.web;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * What {@code cloudy web root} and {@code cloudy web sign} do, for who has no terminal. The root is
 * in its file at the admin's, and comes here only to sign.
 */
final class Vouching {
  private static final Duration LIFE = Duration.ofDays(5 * 365L);

  private Vouching() {}

  @Doc(name = "Root")
  record Root(
      @Doc("The CA file, in Base64, encrypted with its passphrase.") String file,
      @Doc("The DNS zone to which the CA is limited.") String zone,
      @Doc("The SHA-256 of the root certificate.") String fingerprint,
      Instant ends) {}

  record NewRoot(
      @Doc("The community's name.") String name,
      @Doc("The passphrase that encrypts the CA file.") String passphrase) {}

  /** What is asked for; none of it is kept. */
  @Doc(name = "Signing")
  record Signing(
      @Doc("The CA file, in Base64.") String root,
      String passphrase,
      @Doc("The nodes to sign.") List<String> nodes) {}

  @Doc(name = "Signed")
  record Signed(List<Vouched> signed) {}

  @Doc(name = "Vouched")
  record Vouched(String node, String name, Instant ends) {}

  static Answer create(WebInstance web, Call call) {
    NewRoot asked = call.as(NewRoot.class);
    String passphrase = asked.passphrase();
    if (passphrase.length() < CommunityRoot.SHORTEST) {
      throw new ServiceException(
          Code.INVALID, Message.of("passphrase-too-short", CommunityRoot.SHORTEST));
    }
    CommunityRoot root =
        CommunityRoot.create(
            web.settings().zone().text(),
            asked.name().strip(),
            web.context().clock().instant(),
            true);
    try {
      return Answer.json(
          new Root(
              Base64.getEncoder().encodeToString(root.locked(passphrase.toCharArray())),
              root.zone(),
              NodeChain.fingerprint(root.root()),
              root.root().getNotAfter().toInstant()));
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("root-not-made", e), e);
    }
  }

  static Answer sign(WebInstance web, Call call) {
    List<Wish> wishes = Wish.among(web.context().catalogue().services());
    List<Wish> chosen = new ArrayList<>();
    for (JsonNode node : call.body().path("nodes")) {
      chosen.add(chosen(wishes, node.asText()));
    }
    CommunityRoot root = open(call);
    String zone = web.settings().zone().text();
    if (!root.zone().equals(zone)) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("root-for-other-domain", root.zone(), zone));
    }
    List<Vouched> signed = new ArrayList<>();
    Instant now = web.context().clock().instant();
    for (Wish wish : chosen) {
      signed.add(vouch(web, root, wish, now));
    }
    return Answer.json(new Signed(signed));
  }

  private static Vouched vouch(WebInstance web, CommunityRoot root, Wish wish, Instant now) {
    try {
      byte[] key = Base64.getDecoder().decode(wish.key());
      NodeChain chain = root.sign(wish.label(), Pem.publicKey(key), now, LIFE);
      web.accept(chain);
      return new Vouched(wish.node(), chain.name(), chain.ends());
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.FAILED, Message.of("node-not-signed", wish.node(), e), e);
    }
  }

  private static Wish chosen(List<Wish> wishes, String node) {
    Wish wish =
        wishes.stream()
            .filter(it -> it.node().equals(node))
            .findFirst()
            .orElseThrow(
                () ->
                    new ServiceException(Code.NOT_FOUND, Message.of("signature-not-asked", node)));
    if (!wish.others().isEmpty()) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("sign-name-conflict", node, wish.others().get(0)));
    }
    return wish;
  }

  private static CommunityRoot open(Call call) {
    try {
      byte[] file = Base64.getDecoder().decode(call.text("root"));
      return CommunityRoot.open(file, call.text("passphrase").toCharArray());
    } catch (IOException | IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("root-not-opened"), e);
    }
  }
}
