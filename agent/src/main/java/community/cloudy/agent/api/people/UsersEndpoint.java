package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.auth.LocalUsers.LocalUser;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Manages the people the node knows by itself. Who is changed is logged out. */
final class UsersEndpoint {
  private final People people;
  private final Blocking blocking;

  record Users(List<LocalUser> users) {}

  record UserAdd(
      @Doc(pattern = "[a-z][a-z0-9._-]{0,31}") String name,
      Role role,
      @Doc(min = 10) Secret password) {}

  record Password(@Doc(min = 10) Secret password) {}

  record Locked(Boolean locked) {}

  record UserName(String name) {}

  UsersEndpoint(People people, Blocking blocking) {
    this.people = people;
    this.blocking = blocking;
  }

  CompletableFuture<Reply> list(Call call) {
    return Reply.now(new Users(people.users().list()));
  }

  CompletableFuture<Reply> add(Call call) {
    UserAdd asked = call.body().as(UserAdd.class);
    return blocking.run(
        () -> {
          people.users().add(asked.name(), asked.role(), asked.password());
          return one(asked.name());
        });
  }

  CompletableFuture<Reply> passwd(Call call) {
    String name = call.at("name");
    Secret password = call.body().as(Password.class).password();
    return blocking.run(
        () -> {
          people.users().passwd(name, password);
          people.sessions().closeAll(name);
          FirstAdmin.forget(people, name);
          return one(name);
        });
  }

  CompletableFuture<Reply> lock(Call call) {
    String name = call.at("name");
    boolean locked = call.body().as(Locked.class).locked();
    if (locked) {
      people.users().lock(name);
      people.sessions().closeAll(name);
    } else {
      people.users().unlock(name);
    }
    return CompletableFuture.completedFuture(one(name));
  }

  CompletableFuture<Reply> remove(Call call) {
    String name = call.at("name");
    people.users().remove(name);
    people.sessions().closeAll(name);
    people.tokens().revokeAll(name);
    people.devices().revokeAll(name);
    people.rules().forget(name);
    FirstAdmin.forget(people, name);
    return Reply.now(new UserName(name));
  }

  private Reply one(String name) {
    return people.users().list().stream()
        .filter(user -> user.name().equals(name))
        .findFirst()
        .map(Reply::json)
        .orElseThrow(() -> new ApiException(ProblemCode.NOT_FOUND, "The user is gone again."));
  }
}
