package community.cloudy.services.graphs.model;

import java.net.InetAddress;

/**
 * A device that another has heard of by LLDP, CDP or the like. It may say anything of itself.
 *
 * @param index the ifIndex at which it was heard
 * @param name what it calls itself; may be empty
 * @param address where it says that it is managed
 */
public record Neighbour(int index, String name, InetAddress address) {}
