package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.SerfException.Code;
import community.cloudy.gossip.serf.cluster.Clocks;
import community.cloudy.gossip.serf.cluster.Cluster;
import community.cloudy.gossip.serf.cluster.ClusterConfig;
import community.cloudy.gossip.serf.swim.Counters;
import community.cloudy.gossip.serf.swim.Swim;
import community.cloudy.gossip.serf.swim.SwimConfig;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.EventLoop;
import community.cloudy.gossip.serf.transport.Framer;
import community.cloudy.gossip.serf.transport.NioTransport;
import community.cloudy.gossip.serf.transport.StreamLimits;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.Encryption;
import community.cloudy.gossip.serf.wire.Keyring;
import community.cloudy.gossip.serf.wire.Limits;
import community.cloudy.gossip.serf.wire.PacketCodec;
import community.cloudy.gossip.serf.wire.StreamCodec;
import community.cloudy.gossip.serf.wire.StreamFramer;
import community.cloudy.gossip.serf.wire.WireException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The parts of a running node: connects them at the start, and closes them. */
record Node(
    EventLoop loop,
    NioTransport transport,
    HostResolver resolver,
    Cluster cluster,
    Optional<Memory> memory,
    Listeners listeners,
    AddressWatch watch,
    PlainStreams plain,
    LateInbound inbound) {

  static Node start(
      SerfConfig config,
      SerfListener listener,
      Function<InetAddress, Optional<InetSocketAddress>> outside) {
    EventLoop loop;
    try {
      loop = EventLoop.start("serf-" + config.nodeName());
    } catch (IOException e) {
      throw new SerfException(Code.BIND, "Could not start the event loop: " + e.getMessage(), e);
    }
    try {
      return start(config, listener, outside, loop);
    } catch (RuntimeException e) {
      loop.close();
      throw e;
    }
  }

  private static Node start(
      SerfConfig config,
      SerfListener listener,
      Function<InetAddress, Optional<InetSocketAddress>> outside,
      EventLoop loop) {
    SortedMap<Bytes, Bytes> tags = bytes(config.tags());
    Listeners listeners = new Listeners();
    listeners.add(listener);
    Cluster.encode(tags);
    SecureRandom secure = new SecureRandom();
    Optional<Keyring> keyring = keyring(config.keys(), secure::nextBytes);
    Encryption encryption =
        new Encryption(keyring, config.verifyIncoming(), config.verifyOutgoing());
    Bytes label = Bytes.utf8(config.label());
    SwimConfig timers = SwimConfig.of(config.profile());
    LateInbound inbound = new LateInbound();
    NioTransport transport = bind(config, loop, inbound, timers.tcpTimeout());
    try {
      Bytes name = Bytes.utf8(config.nodeName());
      Optional<Memory> memory = config.snapshot().map(file -> Memory.open(file, name));
      List<Endpoint> previous = memory.map(Memory::previous).orElse(List.of());
      InetSocketAddress bound = transport.localAddress();
      List<Endpoint> known = Addresses.known(config, previous);
      OwnAddress own = Addresses.own(config, bound.getAddress(), known);
      int port = Addresses.port(config, bound.getPort());
      Optional<InetSocketAddress> announced = outside.apply(own.address());
      Swim.Parts parts =
          new Swim.Parts(
              timers,
              name,
              AddressWatch.endpoint(own, port, announced),
              new PacketCodec(encryption, label, config.compression()),
              new StreamCodec(encryption, label, config.compression()),
              transport,
              loop,
              secure,
              new Counters(),
              Networks.of(config.networks()));
      HostResolver resolver = new HostResolver(loop, port);
      Cluster cluster =
          new Cluster(
              ClusterConfig.defaults(timers.probeInterval())
                  .withReconnectTimeout(config.reconnectTimeout().toNanos()),
              parts,
              new Cluster.Surroundings(
                  resolver,
                  config.join(),
                  keyring,
                  keys -> config.keyringFile().ifPresent(file -> KeyringFile.write(file, keys)),
                  event -> {
                    memory.ifPresent(open -> open.record(event));
                    listeners.tell(LoopResponder.of(loop, event));
                  }));
      AddressWatch watch =
          new AddressWatch(loop, cluster, bound.getAddress(), own, port, announced);
      PlainStreams plain = new PlainStreams(parts, label);
      new LoopCalls(loop)
          .call(
              () -> {
                inbound.connect(plain.before(cluster.inbound()));
                cluster.start(tags, memory.map(Memory::clocks).orElse(Clocks.Times.NONE), previous);
                memory.ifPresent(open -> open.watch(loop, cluster));
                watch.start(known);
                return true;
              });
      return new Node(loop, transport, resolver, cluster, memory, listeners, watch, plain, inbound);
    } catch (RuntimeException e) {
      transport.close();
      throw e;
    }
  }

  private static Optional<Keyring> keyring(List<Bytes> keys, Consumer<byte[]> nonces) {
    try {
      return keys.isEmpty() ? Optional.empty() : Optional.of(new Keyring(keys, nonces));
    } catch (IllegalArgumentException e) {
      throw new SerfException(
          Code.INVALID, "Could not use the encryption keys: " + e.getMessage() + ".", e);
    }
  }

  private static NioTransport bind(
      SerfConfig config, EventLoop loop, LateInbound inbound, long timeout) {
    InetSocketAddress local = Addresses.resolve(config.bind(), SerfConfig.DEFAULT_PORT);
    try {
      return NioTransport.bind(loop, local, inbound, Node::framer, StreamLimits.defaults(timeout));
    } catch (IOException e) {
      throw new SerfException(
          Code.BIND,
          "Could not listen for gossip: "
              + e.getMessage()
              + ". Choose another gossip.bind, or stop what uses it.",
          e);
    }
  }

  private static Framer framer() {
    StreamFramer framer = new StreamFramer(Limits.STREAM);
    return (data, length) -> {
      try {
        return framer.end(data, length);
      } catch (WireException e) {
        throw new IOException(e);
      }
    };
  }

  static SortedMap<Bytes, Bytes> bytes(Map<String, String> tags) {
    SortedMap<Bytes, Bytes> bytes = new TreeMap<>();
    tags.forEach((key, value) -> bytes.put(Bytes.utf8(key), Bytes.utf8(value)));
    return bytes;
  }

  void close() {
    try {
      loop.execute(cluster::stop);
    } catch (RejectedExecutionException e) {
      // Closed before.
    }
    transport.close();
    resolver.close();
    loop.close();
    memory.ifPresent(Memory::close);
  }
}
