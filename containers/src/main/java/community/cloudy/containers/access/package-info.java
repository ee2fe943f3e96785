/**
 * Who may open the web sites of each stack. The rules are stored with the stack and travel in its
 * backups; the reverse proxy sets and enforces them.
 */
@NullMarked
package community.cloudy.containers.access;

import org.jspecify.annotations.NullMarked;
