import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.util.ssl.KeyStoreKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import java.net.InetAddress;

/**
 * Serves an LDIF file by LDAPS on loopback, read-only: {@code Directory.java LDIF KEYSTORE PORT}.
 * UnboundID's own command would listen on all addresses.
 */
final class Directory {
  private Directory() {}

  public static void main(String[] arguments) throws Exception {
    var keys = new KeyStoreKeyManager(arguments[1], "example".toCharArray(), "PKCS12", null);
    var config = new InMemoryDirectoryServerConfig("dc=example,dc=org");
    config.setListenerConfigs(
        InMemoryListenerConfig.createLDAPSConfig(
            "ldaps",
            InetAddress.getByName("127.0.0.1"),
            Integer.parseInt(arguments[2]),
            new SSLUtil(keys, null).createSSLServerSocketFactory(),
            null));
    config.setAllowedOperationTypes(
        OperationType.BIND, OperationType.SEARCH, OperationType.EXTENDED);
    config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
    var server = new InMemoryDirectoryServer(config);
    server.importFromLDIF(true, arguments[0]);
    server.startListening();
  }
}
