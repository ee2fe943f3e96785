package community.cloudy.agent.config;

import community.cloudy.settings.HostPort;
import java.util.Optional;

/**
 * The page for everybody who comes to the node's address.
 *
 * @param listen where it is; empty for none
 * @param title above it; empty for a usual one
 */
public record PublicPageConfig(Optional<HostPort> listen, String title) {}
