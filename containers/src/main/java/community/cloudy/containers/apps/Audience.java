package community.cloudy.containers.apps;

/** Whom an app is installed for. */
public enum Audience {
  /** The account that installs it; without one, the node's admins. */
  ME,
  /** Every account except tenants' and friends'. */
  HOUSEHOLD,
  /** Nobody needs a login. */
  EVERYBODY
}
