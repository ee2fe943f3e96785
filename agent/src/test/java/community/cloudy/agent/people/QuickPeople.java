package community.cloudy.agent.people;

import community.cloudy.agent.config.AuthConfig;
import community.cloudy.auth.CheapHash;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;

/** A node's people whose passwords take no quarter of a second to check. */
public final class QuickPeople {
  private QuickPeople() {}

  public static People open(AuthConfig config, Path folder, InstantSource clock) {
    return People.open(config, folder, clock, clock, new SecureRandom(), CheapHash.create());
  }
}
