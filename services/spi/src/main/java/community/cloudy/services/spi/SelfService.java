package community.cloudy.services.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What people do to their own accounts, by their session. Thread-safe; changes block. */
public interface SelfService {
  /** Notes which browser has a session, for {@link People#leaveDevice}. */
  void setBrowser(String session, String userAgent);

  /** Keeps a session for apps, but not for the API, until it is revoked or expires. */
  void remember(String session, String device);

  /** Returns for how long a browser should keep a session; empty unless it is remembered. */
  Optional<Duration> rememberedFor(String session);

  /** Ends all sessions of the same person. */
  void leaveEverywhere(String session);

  /**
   * Returns a session's account; empty if the session has ended or is only remembered.
   *
   * @param from the person's address, for the audit log and the limits on guessing
   */
  Optional<OwnAccount> account(String session, String from);

  /** A device password, or a remembered browser. */
  record Device(String name, Instant created, boolean isBrowser) {}

  /** One account. Its changes throw {@link community.cloudy.base.RefusedException} to refuse. */
  interface OwnAccount {
    /** Returns its devices. */
    List<Device> devices();

    /** Makes a device password, which is not kept and must be shown now. */
    String addDevice(String name);

    /** Ends a device's access. */
    void revokeDevice(String name);

    /** Returns the mail address that was typed for it; may be empty. */
    String mail();

    /** Changes that; an empty one removes it. */
    void setMail(String address);

    /** Changes a local password, ends all sessions, and returns a new one. */
    String changePassword(String current, String next);
  }
}
