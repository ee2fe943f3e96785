package community.cloudy.agent.modules;

import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.services.spi.People;
import java.util.Optional;

/** Gives tests outside this package a node's accounts as modules see them. */
public final class LentPeople {
  private LentPeople() {}

  public static People of(community.cloudy.agent.people.People people, Optional<LdapConfig> ldap) {
    return new HostPeople(people, ldap);
  }
}
