package community.cloudy.agent.api.call;

import community.cloudy.auth.Role;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One thing the API does.
 *
 * @param id what the API's document calls it; empty for what modules answer
 * @param method {@code GET}, which changes nothing, {@code POST}, {@code PUT} or {@code DELETE}
 * @param path where it does so
 * @param parameters what its query may hold
 * @param role the least a caller must have; empty means that anybody may call
 * @param deed what the audit log calls it; empty for what is not written there
 * @param most bytes its requests may carry
 * @param needsContent whether a request without content is refused, and not taken for {@code {}}
 * @param endpoint does it
 */
public record Route(
    String id,
    String method,
    PathTemplate path,
    Set<String> parameters,
    Optional<Role> role,
    Optional<Deed> deed,
    int most,
    boolean needsContent,
    Endpoint endpoint) {
  public static final String LOGOUT = "/v1/logout";

  private static final int USUAL = 64 * 1024;

  /**
   * Returns a route whose requests carry as much as most do. A {@code PUT} needs content, because
   * it replaces something and a failed download is empty too.
   */
  public Route(
      String id,
      String method,
      PathTemplate path,
      Set<String> parameters,
      Optional<Role> role,
      Optional<Deed> deed,
      Endpoint endpoint) {
    this(id, method, path, parameters, role, deed, USUAL, method.equals("PUT"), endpoint);
  }

  /** Answers calls; throws {@link ApiException} or fails with one to refuse. */
  @FunctionalInterface
  public interface Endpoint {
    CompletableFuture<? extends Answer> answer(Call call);
  }

  /**
   * A change in the words of the audit log.
   *
   * @param action such as {@code service.announce}
   * @param field of the body that names what is acted on, beside the values in the path; empty for
   *     none
   */
  public record Deed(String action, String field) {
    public static Deed of(String action) {
      return new Deed(action, "");
    }
  }

  /** Returns the same for requests that carry up to {@code bytes}. */
  public Route carrying(int bytes) {
    return new Route(id, method, path, parameters, role, deed, bytes, needsContent, endpoint);
  }

  /**
   * Returns the same for a {@code PUT} that keeps what a request leaves out, so needs no content.
   */
  public Route merging() {
    return new Route(id, method, path, parameters, role, deed, most, false, endpoint);
  }

  public boolean changes() {
    return !method.equals("GET");
  }

  /** Tells whether it ends a session, which nobody may be kept from. */
  public boolean isForOffline() {
    return path.text().equals(LOGOUT);
  }

  public static Route get(
      String id, Role role, String path, Set<String> parameters, Endpoint endpoint) {
    return new Route(
        id,
        "GET",
        PathTemplate.of(path),
        parameters,
        Optional.of(role),
        Optional.empty(),
        endpoint);
  }

  public static Route get(String id, Role role, String path, Endpoint endpoint) {
    return get(id, role, path, Set.of(), endpoint);
  }

  /** Returns a route for those, too, who do not say who they are. */
  public static Route open(String id, String method, String path, Endpoint endpoint) {
    return new Route(
        id, method, PathTemplate.of(path), Set.of(), Optional.empty(), Optional.empty(), endpoint);
  }

  public static Route post(String id, Role role, String path, Deed deed, Endpoint endpoint) {
    return change(id, "POST", role, path, deed, endpoint);
  }

  public static Route put(String id, Role role, String path, Deed deed, Endpoint endpoint) {
    return change(id, "PUT", role, path, deed, endpoint);
  }

  public static Route delete(String id, Role role, String path, Deed deed, Endpoint endpoint) {
    return delete(id, role, path, Set.of(), deed, endpoint);
  }

  public static Route delete(
      String id, Role role, String path, Set<String> parameters, Deed deed, Endpoint endpoint) {
    return new Route(
        id,
        "DELETE",
        PathTemplate.of(path),
        parameters,
        Optional.of(role),
        Optional.of(deed),
        endpoint);
  }

  private static Route change(
      String id, String method, Role role, String path, Deed deed, Endpoint endpoint) {
    return new Route(
        id,
        method,
        PathTemplate.of(path),
        Set.of(),
        Optional.of(role),
        Optional.of(deed),
        endpoint);
  }
}
