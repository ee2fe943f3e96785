package community.cloudy.agent.api.call;

/** Why a request was refused: part of the API, as {@code urn:cloudy:problem:<word>}. */
public enum ProblemCode {
  BAD_REQUEST(400, "bad-request", "Bad request"),
  UNAUTHENTICATED(401, "unauthenticated", "Authentication required"),
  LOGIN_REJECTED(401, "login-rejected", "Login rejected"),
  SECOND_FACTOR(401, "second-factor", "Second factor required"),
  FORBIDDEN(403, "forbidden", "Forbidden"),
  FOREIGN_PAGE(403, "foreign-page", "Cross-site request refused"),
  CSRF(403, "csrf", "Missing or invalid CSRF token"),
  OFFLINE_SESSION(403, "offline-session", "Not allowed after an offline login"),
  NOT_FOUND(404, "not-found", "Not found"),
  METHOD_NOT_ALLOWED(405, "method-not-allowed", "Method not allowed"),
  EXISTS(409, "exists", "Already exists"),
  FULL(409, "full", "Limit reached"),
  CONFLICT(409, "conflict", "Conflict with the current state"),
  KEPT_DATA(409, "kept-data", "A removed stack has left data under that name"),
  STACK_BUSY(409, "stack-busy", "The stack is busy"),
  LEFT(409, "left", "The node has left the community"),
  CHANGED(412, "changed", "Precondition failed"),
  TOO_LARGE(413, "too-large", "The request is too large"),
  NOT_JSON(415, "not-json", "The request's content is not JSON"),
  WRONG_HOST(421, "wrong-host", "Unknown host name"),
  KEY_REUSED(422, "key-reused", "Idempotency key reused"),
  POLICY(422, "policy", "This node's policy does not allow it"),
  THROTTLED(429, "throttled", "Too many attempts"),
  FAILED(500, "failed", "Internal error"),
  KEYS_INCOMPLETE(502, "keys-incomplete", "Key change incomplete"),
  UNREACHABLE(502, "unreachable", "No node answered"),
  UNHEALTHY(503, "unhealthy", "The node is not healthy"),
  UNAVAILABLE(503, "unavailable", "Service unavailable"),
  BUSY(503, "busy", "Server busy"),
  TIMEOUT(504, "timeout", "Timed out");

  private final int status;
  private final String word;
  private final String title;

  ProblemCode(int status, String word, String title) {
    this.status = status;
    this.word = word;
    this.title = title;
  }

  public int status() {
    return status;
  }

  public String word() {
    return word;
  }

  public String title() {
    return title;
  }
}
