package community.cloudy.services.web;

import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Finds out whether people can open names of this node: whether a DNS server here knows them. */
record ServedNames(ModuleContext context) {
  private static final String DNS = "dnsservice";
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final int MOST_ASKED = 3;

  /** Asks the nearest DNS servers of the community for a name below {@code name}; blocks. */
  boolean lead(String name) {
    return leadWithout(name, "");
  }

  /** Does the same without the server of the node {@code absent}. */
  boolean leadWithout(String name, String absent) {
    return context.catalogue().nearest(DNS).stream()
        .filter(service -> service.offer().type().equals(DNS) && !service.elsewhere())
        .filter(service -> !service.node().equals(absent))
        .limit(MOST_ASKED)
        .anyMatch(server -> leads(server, "door." + name));
  }

  private boolean leads(Service server, String name) {
    var at = server.offer().endpoints().get(0);
    try {
      // The own server may be announced at a router without hairpin NAT.
      boolean isOwn =
          server.trust() == Service.Trust.OWN
              && at.host().equals(context.address().getHostAddress());
      SimpleResolver resolver =
          new SimpleResolver(isOwn ? context.listenAddress().getHostAddress() : at.host());
      resolver.setPort(at.port());
      resolver.setTimeout(PATIENCE);
      InetAddress own = context.address();
      int type = own.getAddress().length == 4 ? Type.A : Type.AAAA;
      Record question = Record.newRecord(Name.fromString(name + "."), type, DClass.IN);
      List<Record> answer = resolver.send(Message.newQuery(question)).getSection(Section.ANSWER);
      return answer.stream()
          .anyMatch(
              record ->
                  own.equals(address(record))
                      || (isOwn && context.listenAddress().equals(address(record))));
    } catch (IOException e) {
      return false;
    }
  }

  private static Object address(Record record) {
    if (record instanceof ARecord four) {
      return four.getAddress();
    }
    return record instanceof AAAARecord six ? six.getAddress() : record;
  }
}
