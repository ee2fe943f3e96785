package community.cloudy.agent.api.people;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.GUEST;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.people.People;
import java.util.List;

/** The part of the table that is about people. */
public final class PeopleRoutes {
  private PeopleRoutes() {}

  public static List<Route> of(Node node, Blocking blocking) {
    People people = node.people();
    LoginEndpoint login = new LoginEndpoint(node, blocking);
    SessionsEndpoint sessions = new SessionsEndpoint(people.sessions(), people.accounts());
    TokensEndpoint tokens = new TokensEndpoint(node);
    UsersEndpoint users = new UsersEndpoint(people, blocking);
    InvitesEndpoint invites = new InvitesEndpoint(people.invites(), people.accounts());
    FactorsEndpoint factors =
        new FactorsEndpoint(people, node.community().localMember().name(), blocking);
    ProfileEndpoint profiles = new ProfileEndpoint(people.accounts(), blocking);
    RecoveryCodeEndpoint recovery = new RecoveryCodeEndpoint(node, login, blocking);
    DevicesEndpoint devices = new DevicesEndpoint(people);
    AuditEndpoint audit = new AuditEndpoint(people.audit(), blocking);
    LdapEndpoint ldap = new LdapEndpoint(people.directory(), people.accounts().names(), blocking);
    return List.of(
        // The login writes its own line into the audit log.
        Route.open("login", "POST", "/v1/login", login::login),
        Route.open("showSecondFactor", "POST", "/v1/login/second-factor", login::second),
        Route.open("loginByLink", "POST", "/v1/login/link", login::link),
        Route.open("passkeyChallenge", "POST", "/v1/login/challenge", login::challenge),
        Route.open("acceptInvitation", "POST", "/v1/welcome", login::welcome),
        Route.post("logout", GUEST, Route.LOGOUT, Deed.of("logout"), login::logout),
        Route.get("whoami", GUEST, "/v1/whoami", login::whoami),
        Route.get(
            "ownSites", GUEST, "/v1/whoami/sites", new OwnSitesEndpoint(node, blocking)::list),
        Route.post(
            "openedApp",
            GUEST,
            "/v1/whoami/opened-app",
            Deed.of("app.visit"),
            new OwnSitesEndpoint(node, blocking)::opened),
        Route.put(
            "setOwnPassword",
            GUEST,
            "/v1/whoami/password",
            Deed.of("password.change"),
            login::password),
        Route.get("ownProfile", GUEST, "/v1/whoami/profile", profiles::showOwn),
        Route.put(
                "setOwnProfile",
                GUEST,
                "/v1/whoami/profile",
                Deed.of("profile.change"),
                profiles::changeOwn)
            .merging(),
        Route.get("profile", ADMIN, "/v1/users/{name}/profile", profiles::show),
        Route.put(
                "setProfile",
                ADMIN,
                "/v1/users/{name}/profile",
                Deed.of("user.profile"),
                profiles::change)
            .merging(),
        Route.open("recoverPassword", "POST", "/v1/login/recovery", recovery::recover),
        Route.get("recoveryCode", ADMIN, "/v1/recovery-code", recovery::show),
        Route.post(
            "createRecoveryCode",
            ADMIN,
            "/v1/recovery-code",
            new Deed("user.recovery-code", "login"),
            recovery::create),
        Route.get(
            "loginDelays",
            ADMIN,
            "/v1/login-delays",
            new LoginDelaysEndpoint(people.login())::list),
        Route.get("sessions", ADMIN, "/v1/sessions", sessions::list),
        Route.delete(
            "endSessions", ADMIN, "/v1/sessions/{login}", Deed.of("session.end"), sessions::end),
        Route.get("tokens", GUEST, "/v1/tokens", tokens::list),
        Route.post(
            "createToken", GUEST, "/v1/tokens", new Deed("token.create", "name"), tokens::create),
        Route.delete(
            "revokeToken",
            GUEST,
            "/v1/tokens/{owner}/{name}",
            Deed.of("token.revoke"),
            tokens::revoke),
        Route.get("factors", GUEST, "/v1/factors", factors::list),
        Route.get("factorOffer", GUEST, "/v1/factor-offer", factors::offer),
        Route.post("addFactor", GUEST, "/v1/factors", new Deed("factor.add", "name"), factors::add),
        Route.delete(
            "removeFactor", GUEST, "/v1/factors/{name}", Deed.of("factor.remove"), factors::remove),
        Route.post(
            "renewBackupCodes",
            GUEST,
            "/v1/whoami/backup-codes",
            Deed.of("factor.backup-codes"),
            factors::renewBackupCodes),
        Route.put(
            "requireFactors",
            ADMIN,
            "/v1/factor-rule",
            new Deed("factor.require", "required"),
            factors::require),
        Route.delete(
            "resetFactors",
            ADMIN,
            "/v1/users/{name}/factors",
            Deed.of("factor.reset"),
            factors::reset),
        Route.get("devices", GUEST, "/v1/devices", devices::list),
        Route.post("addDevice", GUEST, "/v1/devices", new Deed("device.add", "name"), devices::add),
        Route.delete(
            "revokeDevice",
            GUEST,
            "/v1/devices/{owner}/{name}",
            Deed.of("device.revoke"),
            devices::revoke),
        Route.get("users", ADMIN, "/v1/users", users::list),
        Route.post("addUser", ADMIN, "/v1/users", new Deed("user.add", "name"), users::add),
        Route.delete(
            "removeUser",
            ADMIN,
            "/v1/users/{name}",
            Deed.of("user.remove"),
            call -> users.remove(call, node)),
        Route.put(
            "setPassword",
            ADMIN,
            "/v1/users/{name}/password",
            Deed.of("user.password"),
            users::passwd),
        Route.put(
            "lockUser",
            ADMIN,
            "/v1/users/{name}/locked",
            new Deed("user.lock", "locked"),
            users::lock),
        Route.put(
            "setRole", ADMIN, "/v1/users/{name}/role", new Deed("user.role", "role"), users::role),
        Route.delete(
            "withdrawRole",
            ADMIN,
            "/v1/users/{name}/role",
            Deed.of("user.role"),
            users::withdrawRole),
        Route.put(
            "setTenant",
            ADMIN,
            "/v1/users/{name}/tenant",
            new Deed("user.tenant", "tenant"),
            users::tenant),
        Route.put(
            "setFriend",
            ADMIN,
            "/v1/users/{name}/friend",
            new Deed("user.friend", "friend"),
            users::friend),
        Route.post(
            "relinkUser", ADMIN, "/v1/users/{name}/relink", Deed.of("user.relink"), users::relink),
        Route.post(
            "findNamesakes",
            ADMIN,
            "/v1/namesakes/search",
            Deed.of("ldap.test"),
            users::findNamesakes),
        Route.post(
            "relinkNamesakes",
            ADMIN,
            "/v1/namesakes/relink",
            Deed.of("user.relink"),
            users::relinkAll),
        Route.post(
            "createLoginLink",
            ADMIN,
            "/v1/login-links",
            new Deed("user.link", "login"),
            new LoginLinksEndpoint(node)::create),
        Route.get("accounts", ADMIN, "/v1/accounts", users::accounts),
        Route.get(
            "accessList",
            ADMIN,
            "/v1/access-list",
            AccessListEndpoint.PARAMETERS,
            new AccessListEndpoint(node, users, blocking)::list),
        Route.get("userInvitations", ADMIN, "/v1/user-invitations", invites::list),
        Route.post(
            "inviteUser",
            ADMIN,
            "/v1/user-invitations",
            new Deed("user.invite", "login"),
            invites::make),
        Route.delete(
            "withdrawUserInvitation",
            ADMIN,
            "/v1/user-invitations/{id}",
            Deed.of("user.withdraw"),
            invites::withdraw),
        Route.get("audit", ADMIN, "/v1/audit", AuditEndpoint.PARAMETERS, audit::answer),
        Route.post("testLdap", ADMIN, "/v1/ldap/test", new Deed("ldap.test", "user"), ldap::test));
  }
}
