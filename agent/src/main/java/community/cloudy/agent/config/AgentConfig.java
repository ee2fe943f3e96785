package community.cloudy.agent.config;

import community.cloudy.gossip.discovery.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything a person can set.
 *
 * @param node this node
 * @param gossip how it gossips
 * @param discovery how it discovers
 * @param api where the API listens
 * @param auth who may use it
 * @param containers how it runs containers
 * @param modules which services it manages
 * @param alerts who is told of trouble
 * @param publicPage what those without an account see
 * @param log what is logged
 * @param peerPort the peer port, if the owner has chosen one
 * @param announcements the services that the files announce
 */
public record AgentConfig(
    NodeConfig node,
    GossipConfig gossip,
    DiscoveryConfig discovery,
    ApiConfig api,
    AuthConfig auth,
    ContainersConfig containers,
    ModulesConfig modules,
    AlertsConfig alerts,
    PublicPageConfig publicPage,
    LogConfig log,
    Optional<Integer> peerPort,
    List<ServiceSpec> announcements) {

  /** Returns the files with keys and passwords that it names. */
  public Stream<Path> secretFiles() {
    return Stream.of(
            api.tls().map(ApiConfig.Tls::key).stream(),
            gossip.secretFiles().stream(),
            alerts.mailPasswordFile().stream(),
            auth.bindPasswordFile().stream(),
            auth.adminPassword().map(AuthConfig.PasswordFile::file).stream())
        .flatMap(files -> files);
  }
}
