/**
 * The LDAP client: its settings, connections, and the searches for people and their groups. It
 * stores nothing; the accounts ask it as a {@link community.cloudy.auth.UserDirectory}.
 */
@NullMarked
package community.cloudy.auth.ldap;

import org.jspecify.annotations.NullMarked;
