package community.cloudy.auth;

import java.security.SecureRandom;
import java.time.Duration;

/** The real Argon2id over 8 KiB. What agents hash in tests, and PasswordHashTest, has its 7 MiB. */
public final class CheapHash {
  private CheapHash() {}

  public static PasswordHash create() {
    return new PasswordHash(new SecureRandom(), Duration.ofMinutes(1), 8);
  }
}
