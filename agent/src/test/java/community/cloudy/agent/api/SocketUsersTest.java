package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.auth.Role;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SocketUsersTest {

  @Test
  void whoeverIsNotNamedOnlyViews() {
    UserPrincipal root = () -> "root";
    UserPrincipal pau = () -> "pau";
    UserPrincipal eva = () -> "eva";
    SocketUsers users = new SocketUsers(Set.of(root), Set.of(root, pau));
    assertThat(Stream.of(root, pau, eva).map(it -> users.person(it).role()))
        .containsExactly(Role.ADMIN, Role.OPERATOR, Role.VIEWER);
  }
}
