/**
 * Revocation of node keys, and the change of the gossip key that follows it. {@code
 * docs/wire-formats.md} has the messages and the rules by which they are accepted.
 */
@NullMarked
package community.cloudy.agent.revocation;

import org.jspecify.annotations.NullMarked;
