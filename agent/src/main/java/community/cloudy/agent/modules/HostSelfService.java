package community.cloudy.agent.modules;

import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.auth.AuditEntry;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.base.Message;
import community.cloudy.services.spi.SelfService;
import community.cloudy.services.spi.ServiceException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets a module's pages change their visitor's own account, with the API's audit entries. */
record HostSelfService(People people) implements SelfService {
  @Override
  public void setBrowser(String session, String userAgent) {
    people.sessions().setBrowser(Secret.of(session), userAgent);
  }

  @Override
  public void remember(String session, String device) {
    people.sessions().remember(Secret.of(session), device);
  }

  @Override
  public Optional<Duration> rememberedFor(String session) {
    return Optional.of(Sessions.REMEMBERED)
        .filter(any -> people.sessions().isRemembered(Secret.of(session)));
  }

  @Override
  public void leaveEverywhere(String session) {
    people
        .sessions()
        .findForApps(Secret.of(session))
        .ifPresent(it -> people.sessions().closeAll(it.person().login()));
  }

  @Override
  public Optional<OwnAccount> account(String session, String from) {
    return people
        .sessions()
        .find(Secret.of(session))
        .flatMap(
            it -> people.accounts().current(it.person()).map(who -> new Own(people, who, from)));
  }

  private record Own(People people, Person who, String from) implements OwnAccount {
    @Override
    public List<Device> devices() {
      return Stream.concat(
              people.devices().list().stream()
                  .filter(it -> it.owner().equals(who.login()))
                  .map(it -> new Device(it.name(), it.created(), false)),
              people.sessions().remembered().stream()
                  .filter(it -> it.session().person().login().equals(who.login()))
                  .map(it -> new Device(it.device(), it.session().opened(), true)))
          .toList();
    }

    @Override
    public String addDevice(String name) {
      Secret password = people.devices().create(who, name, who.login());
      audit("device.add", name);
      return password.revealText();
    }

    @Override
    public void revokeDevice(String name) {
      people.revokeDevice(who.login(), name);
      audit("device.revoke", name);
    }

    @Override
    public String mail() {
      return people.accounts().profiles().of(who.login()).mail();
    }

    @Override
    public void setMail(String address) {
      if (who.means() == Person.Means.LDAP_OFFLINE) {
        throw new ServiceException(
            ServiceException.Code.UNAVAILABLE,
            Message.of("offline-login-may-not-change", who.login()));
      }
      people
          .accounts()
          .profiles()
          .change(
              people.accounts().names().owner(who.login()).orElseThrow(),
              Optional.empty(),
              Optional.of(address));
      audit("profile.change", "");
    }

    @Override
    public String changePassword(String current, String next) {
      if (!(people.confirmPassword(who.login(), Secret.of(current), HostPeople.address(from))
          instanceof LoginResult.Accepted)) {
        throw new ServiceException(
            ServiceException.Code.CONFLICT, new LoginResult.Rejected().said());
      }
      people.accounts().passwd(who.login(), Secret.of(next));
      FirstAdmin.forget(people, who.login());
      audit("password.change", "");
      return people.sessions().open(who, from).id().revealText();
    }

    private void audit(String action, String object) {
      people.audit().record(who, from, action, object, AuditEntry.Outcome.DONE, "");
    }
  }
}
