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
    api.tells("login", "Lets somebody in by login and password.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.Login.class)
        .more(
            "Local users first, then the directory; while no directory server can be reached, the"
                + " node's memory of the last days. Who has a second factor gets the problem second-factor, with a `ticket` and its `kinds`.");
    api.tells(
            "showSecondFactor",
            "Lets somebody in by a one-time code or a passkey.",
            LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.SecondFactor.class);
    api.tells(
        "passkeyChallenge",
        "Tells what a passkey is to sign.",
        LoginEndpoint.PasskeyChallenge.class);
    factors(api);
    links(api);
    RecoveryCodeEndpoint.describe(api);
    ProfileEndpoint.describe(api);
    api.tells(
            "acceptInvitation",
            "Lets somebody in who was invited, with the login and the password that they choose.",
            LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.Welcome.class)
        .more("The invitation is good for nothing after that.");
    api.tells(
            "logout", "Ends the caller's session, or all of theirs.", SessionsEndpoint.Ended.class)
        .asks(LoginEndpoint.Logout.class);
    api.tells("whoami", "Tells who the caller is.", LoginEndpoint.PersonJson.class);
    api.tells(
            "setOwnPassword", "Gives the caller another password.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.OwnPassword.class)
        .more("For local users. Their other sessions end; the cookie is a new one.");
    api.tells(
        "ownSites",
        "Lists the web sites that the caller's account may open.",
        OwnSitesEndpoint.OwnSites.class);
    api.tells(
        "openedApp", "Notes that the caller has opened an app at its own port.", Doc.Nothing.class);
    api.tells(
        "loginDelays",
        "Tells who has to wait after wrong passwords.",
        LoginDelaysEndpoint.LoginDelays.class);
    api.tells("sessions", "Tells who is logged in.", SessionsEndpoint.SessionList.class);
    api.tells("endSessions", "Logs somebody out everywhere.", SessionsEndpoint.Ended.class);
    api.tells(
        "tokens",
        "Lists the caller's tokens; all of them for admins.",
        TokensEndpoint.TokenList.class);
    api.tells("createToken", "Makes a token.", TokensEndpoint.TokenCreated.class)
        .asks(TokensEndpoint.TokenCreate.class)
        .more(
            "Neither by another token nor by somebody who logged in while no directory server"
                + " answered.");
    api.tells(
        "revokeToken",
        "Ends a token: one of the caller's own, or any for admins.",
        TokensEndpoint.TokenName.class);
    accounts(api);
    api.tells(
        "userInvitations",
        "Lists the invitations of people.",
        InvitesEndpoint.UserInvitations.class);
    api.tells(
            "inviteUser",
            "Invites somebody to choose a login and a password, once.",
            InvitesEndpoint.UserInvited.class)
        .asks(InvitesEndpoint.UserInvite.class)
        .more("With a login, its owner chooses another password, and is logged out everywhere.");
    api.tells(
        "withdrawUserInvitation",
        "Makes an invitation good for nothing.",
        InvitesEndpoint.UserInviteId.class);
    api.tells(
            "audit",
            "Tells what people changed or tried, and who logged in.",
            AuditEndpoint.AuditEntries.class)
        .asks(AuditEndpoint.Asked.class);
    api.tells(
            "testLdap",
            "Asks every directory server for somebody and tells each step.",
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
        .more("LDAP groups count as of each person's last login; the directory is not asked.");
    api.tells("users", "Lists the local users.", UsersEndpoint.Users.class);
    api.tells("addUser", "Adds a local user.", LocalUser.class)
        .asks(UsersEndpoint.UserAdd.class)
        .more("If the name is or was another account's, the new login gets a number.");
    api.tells(
            "removeUser",
            "Removes a user with all that they hold or have issued.",
            UsersEndpoint.UserRemoved.class)
        .more("An LDAP account stays, locked.");
    api.tells(
            "setPassword",
            "Gives a local user another password and logs them out.",
            LocalUser.class)
        .asks(UsersEndpoint.Password.class)
        .more(
            "Tokens of `cloudy login` and reset codes end; other tokens and device passwords stay.");
    api.tells("setRole", "Gives a local user another role and logs them out.", LocalUser.class)
        .asks(UsersEndpoint.UserRole.class);
    api.tells(
            "setTenant",
            "Gives a local user the right to be hosted, or takes it away.",
            UsersEndpoint.AccountJson.class)
        .asks(UsersEndpoint.UserTenant.class)
        .more("Their role stays. So does a place that they already have, until removeTenant.");
    api.tells(
            "setFriend",
            "Says whether a guest is a friend or of the family.",
            UsersEndpoint.AccountJson.class)
        .asks(UsersEndpoint.UserFriend.class)
        .more(
            "A friend opens only the private sites whose rules name them. A change logs them out.");
    api.tells("lockUser", "Locks a local or LDAP user out, or lets them in again.", LocalUser.class)
        .asks(UsersEndpoint.Locked.class)
        .more(
            "Locking ends their sessions and what they have issued; their tokens and device"
                + " passwords grant nothing until they are unlocked.");
    api.tells(
        "relinkUser",
        "Gives an LDAP account to the new entry that has its name.",
        UsersEndpoint.AccountJson.class);
  }

  private static void links(Document api) {
    api.tells(
            "createLoginLink",
            "Makes a link that signs a local user in once, within an hour.",
            LoginLinksEndpoint.LoginLink.class)
        .asks(LoginLinksEndpoint.LoginLinkCreate.class)
        .more("Only on the unix socket. It ends that user's earlier link.");
    api.tells(
            "loginByLink", "Signs somebody in by a one-time link.", LoginEndpoint.PersonJson.class)
        .asks(LoginEndpoint.LinkCode.class)
        .more("Who has a second factor gets the problem second-factor, as after a password.");
  }

  private static void factors(Document api) {
    api.tells("factors", "Lists the caller's second factors.", FactorsEndpoint.OwnFactors.class);
    api.tells(
        "factorOffer",
        "Tells what a new second factor is made with.",
        FactorsEndpoint.FactorOffer.class);
    api.tells(
            "addFactor",
            "Adds a passkey or an app for codes, and ends the caller's other sessions.",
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
            "Says whether admins must have a second factor.",
            FactorsEndpoint.FactorRule.class)
        .asks(FactorsEndpoint.FactorRule.class);
    api.tells(
            "resetFactors",
            "Removes the second factors of who has lost them, and lets them add one for a day.",
            UsersEndpoint.UserName.class)
        .more("Also of people of the directory.");
    api.tells(
        "devices",
        "Lists the caller's passwords for devices; all of them for admins.",
        DevicesEndpoint.DeviceList.class);
    api.tells(
            "addDevice",
            "Makes a password by which a device logs in at the reverse proxy.",
            DevicesEndpoint.DeviceAdded.class)
        .asks(DevicesEndpoint.DeviceAdd.class);
    api.tells(
        "revokeDevice", "Ends a device's password, at once.", DevicesEndpoint.DeviceList.class);
  }
}
