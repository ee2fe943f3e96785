package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.people.People;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Sessions;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Makes, lists and ends passwords for devices: everybody their own, admins all. */
final class DevicesEndpoint {
  private final People people;

  record DeviceList(List<DeviceLogin> devices) {}

  record DeviceLogin(
      String owner,
      String name,
      Instant created,
      @Doc("When it was last used, to the hour; absent if never. For a browser, when it signed in.")
          Optional<Instant> used,
      @Doc(
              "When it expires unless the directory confirms its owner first; absent for a local user's password.")
          Optional<Instant> expires,
      @Doc("Whether it is a browser that stays signed in to apps, and not a password.")
          boolean remembered) {}

  record DeviceAdd(
      @Doc("The device's name.") String name,
      @Doc("For admins: the local user who owns it; by default the caller.")
          Optional<String> owner) {}

  record DeviceAdded(String owner, String name, @Doc("Shown this once.") String password) {}

  DevicesEndpoint(People people) {
    this.people = people;
  }

  private static boolean sees(Caller caller, String owner) {
    return caller.known().role() == Role.ADMIN || caller.known().login().equals(owner);
  }

  CompletableFuture<Reply> list(Call call) {
    Stream<DeviceLogin> passwords =
        people.devices().list().stream()
            .map(
                it ->
                    new DeviceLogin(
                        it.owner(),
                        it.name(),
                        it.created(),
                        it.used(),
                        people.accounts().expiry(it),
                        false));
    Stream<DeviceLogin> browsers =
        people.sessions().remembered().stream()
            .map(
                it ->
                    new DeviceLogin(
                        it.session().person().login(),
                        it.device(),
                        it.session().opened(),
                        Optional.of(it.session().opened()),
                        Optional.of(it.expires()),
                        true));
    return Reply.now(
        new DeviceList(
            Stream.concat(passwords, browsers)
                .filter(it -> sees(call.caller(), it.owner()))
                .toList()));
  }

  CompletableFuture<Reply> add(Call call) {
    DeviceAdd asked = call.body().as(DeviceAdd.class);
    Person owner = owner(call.caller(), asked.owner());
    String name = asked.name().strip();
    return Reply.now(
        new DeviceAdded(
            owner.login(),
            name,
            people.devices().create(owner, name, call.caller().known().login()).revealText()));
  }

  private Person owner(Caller caller, Optional<String> named) {
    if (named.isPresent() && caller.known().role() == Role.ADMIN) {
      String login = people.accounts().localLogin(named.get());
      return new Person(login, login, people.users().get(login).role(), Person.Means.LOCAL);
    }
    return caller
        .session()
        .filter(any -> named.isEmpty())
        .flatMap(people.sessions()::find)
        .map(Sessions.Session::person)
        .orElseThrow(
            () ->
                new ApiException(ProblemCode.FORBIDDEN, Message.of("device-password-is-personal")));
  }

  CompletableFuture<Reply> revoke(Call call) {
    String owner = call.at("owner");
    if (!sees(call.caller(), owner)) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("no-such-device"));
    }
    people.revokeDevice(owner, call.at("name"));
    return list(call);
  }
}
