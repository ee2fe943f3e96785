package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.catalogue.ExchangeMessage.Item;
import community.cloudy.gossip.discovery.catalogue.Refusals.Reason;
import community.cloudy.gossip.serf.Channel;
import community.cloudy.gossip.serf.ChannelLink;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.function.Supplier;

/** This node's end of the protocol's channel: takes and relays news, and answers exchanges. */
final class CatalogueChannel implements Channel {

  private final Dads.Settings config;
  private final Scheduler scheduler;
  private final Intake intake;
  private final Exchange exchange;
  private final Refusals refusals;
  private final Supplier<ChannelLink> link;

  CatalogueChannel(
      Dads.Settings config,
      Scheduler scheduler,
      Intake intake,
      Exchange exchange,
      Refusals refusals,
      Supplier<ChannelLink> link) {
    this.config = config;
    this.scheduler = scheduler;
    this.intake = intake;
    this.exchange = exchange;
    this.refusals = refusals;
    this.link = link;
  }

  void gossip(SignedAnnouncement record, int remaining) {
    if (config.news()) {
      Announcement said = record.announcement();
      Bytes subject = new RecordWriter().bytes(said.key().raw().array()).text(said.id()).toBytes();
      Bytes message = new RecordWriter().u32(remaining).bytes(record.encoded().array()).toBytes();
      link.get().broadcast(subject, message);
    }
  }

  void take(Endpoint from, Item item, boolean relay) {
    intake.take(
        from,
        item.encoded(),
        item.remaining(),
        relay,
        (record, seconds) -> {
          if (relay) {
            gossip(record, seconds);
          }
        });
  }

  @Override
  public void message(Endpoint from, Bytes message) {
    try {
      RecordReader in = new RecordReader(message);
      int remaining = in.u31();
      take(from, new Item(in.bytes(in.remaining()), remaining), true);
    } catch (RecordException e) {
      refusals.add(Reason.MALFORMED, from.address(), scheduler.nanoTime());
    }
  }

  @Override
  public Bytes answer(Endpoint from, Bytes request) {
    try {
      return exchange
          .answer(
              ExchangeMessage.decode(request),
              scheduler.nanoTime(),
              item -> take(from, item, false))
          .encode();
    } catch (RecordException | IllegalArgumentException e) {
      refusals.add(Reason.MALFORMED, from.address(), scheduler.nanoTime());
      return Bytes.EMPTY;
    }
  }
}
