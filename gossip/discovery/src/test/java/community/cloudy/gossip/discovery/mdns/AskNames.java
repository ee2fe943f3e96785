package community.cloudy.gossip.discovery.mdns;

import java.net.InetAddress;
import java.util.List;

/** A process that asks its link for the address of each argument, and prints how many reply. */
final class AskNames {
  private AskNames() {}

  public static void main(String[] labels) throws Exception {
    InetAddress link = LinkDiscovery.usableAddresses().get(0);
    for (String label : labels) {
      int replies = LinkQuery.ask(link, LocalName.question(label), any -> List.of(label)).size();
      System.out.println(label + ": " + replies);
    }
  }
}
