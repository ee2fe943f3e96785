package community.cloudy.services.spi.restore;

import community.cloudy.base.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * A restore test that passed.
 *
 * @param started whether the app was started, and not only its backup read
 * @param limits how it differed from a whole restore
 */
public record RestoreProof(Duration took, boolean started, Optional<Message> limits) {}
