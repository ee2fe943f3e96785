package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.document.Document;
import community.cloudy.auth.LocalUsers.LocalUser;
import community.cloudy.services.spi.json.Doc;

/** What the API's document says of people and of how the node is. */
public final class PeopleWords {
  private PeopleWords() {}

  public static void describe(Document api) {
    api.adds(Problem.ProblemJson.class, LoginEndpoint.Unjudged.class);
    api.adds(Problem.ProblemJson.class, LoginEndpoint.Asking.class);
    api.tells("login", "Logs in with a login and password.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.Login.class)
        .more(
            "Tries local users first, then LDAP; while no LDAP server is reachable, uses"
                + " the offline cache of recent logins. An account with a second factor gets"
                + " the problem second-factor, with a `ticket` and its `kinds`.");
    api.tells(
            "showSecondFactor",
            "Logs in with a one-time code or a passkey.",
            LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.SecondFactor.class);
    api.tells(
        "passkeyChallenge",
        "Returns a challenge for a passkey to sign.",
        LoginEndpoint.PasskeyChallenge.class);
    factors(api);
    links(api);
    RecoveryCodeEndpoint.describe(api);
    ProfileEndpoint.describe(api);
    api.tells(
            "acceptInvitation",
            "Accepts an invitation with a chosen login and password, and logs in.",
            LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.Welcome.class)
        .more("The invitation can be used only once.");
    api.tells(
            "logout", "Ends the caller's session, or all of theirs.", SessionsEndpoint.Ended.class)
        .asks(LoginEndpoint.Logout.class);
    api.tells("whoami", "Returns the caller's identity.", LoginEndpoint.PersonJson.class);
    api.tells("setOwnPassword", "Changes the caller's password.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.OwnPassword.class)
        .more("For local users. Their other sessions end, and a new cookie is set.");
    api.tells(
        "ownSites",
        "Lists the web sites that the caller's account may open.",
        OwnSitesEndpoint.OwnSites.class);
    api.tells(
        "openedApp", "Records that the caller opened an app on its own port.", Doc.Nothing.class);
    api.tells(
        "loginDelays",
        "Lists logins that are delayed after wrong passwords.",
        LoginDelaysEndpoint.LoginDelays.class);
    api.tells("sessions", "Lists active sessions.", SessionsEndpoint.SessionList.class);
    api.tells("endSessions", "Ends all sessions of a user.", SessionsEndpoint.Ended.class);
    api.tells(
        "tokens",
        "Lists the caller's tokens; all of them for admins.",
        TokensEndpoint.TokenList.class);
    api.tells("createToken", "Creates a token.", TokensEndpoint.TokenCreated.class)
        .asks(TokensEndpoint.TokenCreate.class)
        .more("Not allowed with another token, or after an offline LDAP login.");
    api.tells(
        "revokeToken",
        "Revokes a token: one of the caller's own, or any for admins.",
        TokensEndpoint.TokenName.class);
    accounts(api);
    api.tells("userInvitations", "Lists user invitations.", InvitesEndpoint.UserInvitations.class);
    api.tells(
            "inviteUser",
            "Creates a single-use invitation for choosing a login and password.",
            InvitesEndpoint.UserInvited.class)
        .asks(InvitesEndpoint.UserInvite.class)
        .more(
            "With a login, the invitation resets that account's password and logs it out"
                + " everywhere.");
    api.tells(
        "withdrawUserInvitation", "Revokes an invitation.", InvitesEndpoint.UserInviteId.class);
    api.tells("audit", "Returns the audit log.", AuditEndpoint.AuditEntries.class)
        .asks(AuditEndpoint.Asked.class);
    api.tells(
            "testLdap",
            "Looks a person up on every LDAP server, and returns each step.",
            LdapEndpoint.LdapSteps.class)
        .asks(LdapEndpoint.LdapTest.class);
  }

  private static void accounts(Document api) {
    api.tells(
        "accounts",
        "Lists all accounts: local, from LDAP, and removed.",
        UsersEndpoint.AccountList.class);
    api.tells(
            "accessList",
            "Lists people with the web sites that each may open.",
            AccessListEndpoint.AccessList.class)
        .asks(AccessListEndpoint.Asked.class)
        .more("LDAP groups count as the node last saw them; this call does not ask the directory.");
    api.tells("users", "Lists the local users.", UsersEndpoint.Users.class);
    api.tells("addUser", "Adds a local user.", LocalUser.class)
        .asks(UsersEndpoint.UserAdd.class)
        .more("If the name is or was another account's, the new login gets a number.");
    api.tells(
            "removeUser",
            "Removes a user, their credentials and what they have issued.",
            UsersEndpoint.UserRemoved.class)
        .more("An LDAP account stays, locked.");
    api.tells("setPassword", "Changes a local user's password and logs them out.", LocalUser.class)
        .asks(UsersEndpoint.Password.class)
        .more(
            "Tokens of `cloudy login` and reset codes end; other tokens and device passwords stay.");
    api.tells("setRole", "Changes a user's role.", LocalUser.class)
        .asks(UsersEndpoint.UserRole.class)
        .more("A local user is logged out. An LDAP user has this role whatever their groups are.");
    api.tells(
        "withdrawRole",
        "Leaves an LDAP user with the role of their groups, if any.",
        UsersEndpoint.AccountJson.class);
    api.tells(
            "setTenant",
            "Grants or revokes a local user's right to have hosted apps.",
            UsersEndpoint.AccountJson.class)
        .asks(UsersEndpoint.UserTenant.class)
        .more("Their role stays. An existing tenancy stays until removeTenant.");
    api.tells(
            "setFriend",
            "Marks a guest as a friend or as part of the household.",
            UsersEndpoint.AccountJson.class)
        .asks(UsersEndpoint.UserFriend.class)
        .more(
            "A friend opens only the private sites whose rules name them. A change logs them out.");
    api.tells("lockUser", "Locks or unlocks a local or LDAP user.", LocalUser.class)
        .asks(UsersEndpoint.Locked.class)
        .more(
            "Locking ends their sessions and what they have issued; their tokens and device"
                + " passwords grant nothing until they are unlocked.");
    api.tells(
        "relinkUser",
        "Links an LDAP account to the recreated entry with the same name.",
        UsersEndpoint.AccountJson.class);
    api.tells(
        "findNamesakes",
        "Asks the LDAP directory for new entries that have an earlier account's login.",
        UsersEndpoint.NamesakeList.class);
    api.tells(
        "relinkNamesakes",
        "Links each of those entries to its earlier account, after the directory was rebuilt.",
        UsersEndpoint.AccountList.class);
  }

  private static void links(Document api) {
    api.tells(
            "createLoginLink",
            "Creates a link that signs a local user in once, within an hour.",
            LoginLinksEndpoint.LoginLink.class)
        .asks(LoginLinksEndpoint.LoginLinkCreate.class)
        .more("Only on the unix socket. It invalidates that user's previous link.");
    api.tells("loginByLink", "Signs in with a one-time link.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.LinkCode.class)
        .more(
            "An account with a second factor gets the problem second-factor, as after a password.");
  }

  private static void factors(Document api) {
    api.tells("factors", "Lists the caller's second factors.", FactorsEndpoint.OwnFactors.class);
    api.tells(
        "factorOffer",
        "Returns the key and challenge for adding a second factor.",
        FactorsEndpoint.FactorOffer.class);
    api.tells(
            "addFactor",
            "Adds a passkey or an authenticator app (TOTP), and ends the caller's other sessions.",
            FactorsEndpoint.OwnFactors.class)
        .asks(FactorsEndpoint.FactorAdd.class)
        .more("The answer has backup codes if the caller had none.");
    api.tells(
            "renewBackupCodes",
            "Replaces the caller's backup codes for a lost second factor.",
            FactorsEndpoint.OwnFactors.class)
        .asks(FactorsEndpoint.BackupCodesRenew.class);
    api.tells(
            "removeFactor",
            "Removes a second factor of the caller.",
            FactorsEndpoint.OwnFactors.class)
        .asks(FactorsEndpoint.FactorRemove.class);
    api.tells(
            "requireFactors",
            "Sets whether admins must have a second factor.",
            FactorsEndpoint.FactorRule.class)
        .asks(FactorsEndpoint.FactorRule.class);
    api.tells(
            "resetFactors",
            "Resets a user's second factors, and gives them a day to add a new one.",
            UsersEndpoint.UserName.class)
        .more("Also works for LDAP users.");
    api.tells(
        "devices",
        "Lists the caller's device passwords; all of them for admins.",
        DevicesEndpoint.DeviceList.class);
    api.tells(
            "addDevice",
            "Creates a device password for logging in at the reverse proxy.",
            DevicesEndpoint.DeviceAdded.class)
        .asks(DevicesEndpoint.DeviceAdd.class);
    api.tells(
        "revokeDevice", "Revokes a device password immediately.", DevicesEndpoint.DeviceList.class);
  }
}
