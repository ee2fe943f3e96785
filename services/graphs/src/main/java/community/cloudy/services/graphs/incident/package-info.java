/** What went wrong and when, and which of it is the cause: the log of outages, and the alerts. */
@NullMarked
package community.cloudy.services.graphs.incident;

import org.jspecify.annotations.NullMarked;
