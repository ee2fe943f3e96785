package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import community.cloudy.auth.ldap.LdapStep.Kind;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Why a step failed, in words that name what to do. The SDK's own messages are long and about Java.
 *
 * @param reason what happened, without a full stop
 * @param remedy what to do, a sentence
 */
record Diagnosis(Message reason, Message remedy) {
  private static final int MAX_REASON = 300;

  /** What OpenLDAP and Active Directory answer to a search by nobody. */
  private static final Set<ResultCode> NEED_ACCOUNT =
      Set.of(
          ResultCode.STRONG_AUTH_REQUIRED,
          ResultCode.UNWILLING_TO_PERFORM,
          ResultCode.OPERATIONS_ERROR);

  private static final Set<ResultCode> CONNECTION =
      Set.of(
          ResultCode.SERVER_DOWN,
          ResultCode.CONNECT_ERROR,
          ResultCode.TIMEOUT,
          ResultCode.DECODING_ERROR,
          ResultCode.LOCAL_ERROR,
          ResultCode.BUSY,
          ResultCode.UNAVAILABLE);

  Diagnosis {
    reason = reason.mapValues(text -> Printable.cut(Printable.plain(text), MAX_REASON));
  }

  /** Returns what the server itself says, which its admin knows. */
  static String words(LDAPResult answer) {
    String name = answer.getResultCode().getName();
    String said = Objects.requireNonNullElse(answer.getDiagnosticMessage(), "").strip();
    return said.isEmpty() || said.equals(name) ? name : name + ", " + said;
  }

  /** Tells whether the server gave no answer, so that another one may be asked. */
  static boolean isUnreachable(LDAPException e) {
    return CONNECTION.contains(e.getResultCode());
  }

  /** Explains {@code e}, which ended the step {@code kind}. */
  static Diagnosis of(Kind kind, LDAPException e) {
    if (has(e, SSLException.class) || has(e, CertificateException.class)) {
      return tls(e);
    }
    return isUnreachable(e) ? connection(kind, e) : answer(kind, e);
  }

  private static Diagnosis tls(LDAPException e) {
    if (has(e, CertificateExpiredException.class)) {
      return new Diagnosis(
          Message.of("peer-certificate-expired"), Message.of("ldap-renew-certificate"));
    }
    if (has(e, CertificateNotYetValidException.class)) {
      return new Diagnosis(Message.of("peer-certificate-early"), Message.of("ldap-check-clocks"));
    }
    if (has(e, CertPathBuilderException.class) || has(e, CertPathValidatorException.class)) {
      return new Diagnosis(Message.of("peer-certificate-untrusted"), Message.of("ldap-set-ca"));
    }
    if (has(e, CertificateException.class)) {
      return new Diagnosis(
          Message.of("peer-certificate-other-host", innermost(e)),
          Message.of("ldap-use-certificate-name"));
    }
    return new Diagnosis(Message.of("tls-failed", innermost(e)), Message.of("ldap-check-tls"));
  }

  private static Diagnosis connection(Kind kind, LDAPException e) {
    if (has(e, UnknownHostException.class)) {
      return new Diagnosis(Message.of("ldap-name-unknown"), Message.of("ldap-check-name"));
    }
    if (has(e, NoRouteToHostException.class)) {
      return new Diagnosis(Message.of("ldap-no-route"), Message.of("ldap-check-network"));
    }
    if (has(e, ConnectException.class)) {
      return new Diagnosis(Message.of("ldap-connection-refused"), Message.of("ldap-check-port"));
    }
    if (kind == Kind.TLS && isAnswer(e)) {
      return new Diagnosis(Message.of("ldap-no-starttls"), Message.of("ldap-ask-for-starttls"));
    }
    if (isAnswer(e)) {
      return new Diagnosis(
          Message.of("ldap-unavailable", e.getResultCode().getName()),
          Message.of("ldap-ask-admin"));
    }
    if (has(e, SocketTimeoutException.class) || e.getResultCode().equals(ResultCode.TIMEOUT)) {
      return new Diagnosis(Message.of("ldap-timeout"), Message.of("ldap-check-firewalls"));
    }
    return new Diagnosis(
        Message.of("connection-failed", innermost(e)), Message.of("ldap-check-running"));
  }

  private static boolean isAnswer(LDAPException e) {
    return e.getResultCode().equals(ResultCode.BUSY)
        || e.getResultCode().equals(ResultCode.UNAVAILABLE);
  }

  private static Diagnosis answer(Kind kind, LDAPException e) {
    ResultCode code = e.getResultCode();
    String name = words(e.toLDAPResult());
    boolean reads = kind == Kind.SEARCH || kind == Kind.GROUPS;
    if (reads && NEED_ACCOUNT.contains(code)) {
      return new Diagnosis(
          Message.of("ldap-search-refused", name), Message.of("ldap-allow-search"));
    }
    if (code.equals(ResultCode.CONFIDENTIALITY_REQUIRED)
        || code.equals(ResultCode.STRONG_AUTH_REQUIRED)) {
      return new Diagnosis(Message.of("ldap-needs-tls", name), Message.of("ldap-use-tls"));
    }
    if (code.equals(ResultCode.REFERRAL)) {
      return new Diagnosis(Message.of("ldap-referral"), Message.of("ldap-name-referral"));
    }
    if (code.equals(ResultCode.INAPPROPRIATE_AUTHENTICATION)) {
      return new Diagnosis(Message.of("ldap-anonymous-refused", name), Message.of("ldap-set-bind"));
    }
    return switch (kind) {
      case SERVER, TLS ->
          new Diagnosis(
              Message.of("ldap-starttls-refused", name), Message.of("ldap-ask-for-starttls"));
      case BIND ->
          new Diagnosis(Message.of("ldap-bind-refused", name), Message.of("ldap-check-bind"));
      case SEARCH ->
          new Diagnosis(Message.of("ldap-people-refused", name), Message.of("ldap-check-base"));
      case GROUPS ->
          new Diagnosis(
              Message.of("ldap-groups-refused", name), Message.of("ldap-check-group-base"));
      case PASSWORD, ROLE ->
          new Diagnosis(Message.of("ldap-password-unchecked", name), Message.of("ldap-ask-admin"));
    };
  }

  private static boolean has(Throwable e, Class<? extends Throwable> type) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  private static Message innermost(Throwable e) {
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return Message.from(cause);
  }
}
