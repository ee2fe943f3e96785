package community.cloudy.agent.api;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's self-signed certificate valid for the API's names and addresses. Thread-safe.
 */
final class CertificateRenewal implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CertificateRenewal.class);

  private final SelfSignedCertificate own;
  private final ApiConfig api;
  private final String name;
  private final TlsFiles tls;
  private volatile Optional<NetworkWatch> network = Optional.empty();
  private List<String> covered = List.of();
  private boolean hasFailed;

  CertificateRenewal(Node node, TlsFiles tls) {
    own = new SelfSignedCertificate(node.config().node().data().resolve("tls"));
    api = node.config().api();
    name = node.community().localMember().name();
    this.tls = tls;
  }

  /** Does nothing if {@code api.tls} names other files. */
  void start() {
    if (api.tls().equals(Optional.of(own.files()))) {
      renew();
      network = Optional.of(NetworkWatch.onChange(this::renew));
    }
  }

  /** Tries again after a failure, such as a full disk. */
  synchronized void retry() {
    if (hasFailed) {
      renew();
    }
  }

  private synchronized void renew() {
    List<String> hosts = hosts();
    try {
      if (!hosts.equals(covered)) {
        own.cover(hosts);
        tls.reloadIfChanged();
        covered = hosts;
      }
      hasFailed = false;
    } catch (IOException | GeneralSecurityException e) {
      if (!hasFailed) {
        log.warn("Could not renew the node's certificate reason={}", e.getMessage());
      }
      hasFailed = true;
    }
  }

  private List<String> hosts() {
    Optional<String> only = api.listen().filter(it -> !it.isWildcard()).map(HostPort::host);
    List<InetAddress> addresses =
        only.isPresent()
            ? List.of()
            : HostNetwork.current().reachable().stream().map(HostAddress::address).toList();
    List<String> hosts = new ArrayList<>(SelfSignedCertificate.hosts(name, addresses));
    only.ifPresent(hosts::add);
    hosts.addAll(api.hosts());
    return hosts;
  }

  @Override
  public void close() {
    network.ifPresent(NetworkWatch::close);
  }
}
