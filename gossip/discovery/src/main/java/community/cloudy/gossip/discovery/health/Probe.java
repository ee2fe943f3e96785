package community.cloudy.gossip.discovery.health;

import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Health.State;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;

/**
 * Performs one check and says what it saw, in a few words.
 *
 * <p>The target is resolved once, and only that address is spoken to; link-local, multicast and
 * wildcard addresses are refused. Nothing that a server sends is kept or shown but its status code.
 * A check ends with its timeout, however slowly the server answers; only the system's resolver may
 * take longer. Safe for many threads.
 */
public final class Probe implements HealthMonitor.Prober {
  private static final int MAX_DATAGRAM = 512;
  private static final int MAX_HOPS = 3;
  private static final Set<Integer> ASKS_FOR_LOGIN = Set.of(401, 403, 407);

  private final RandomGenerator random;

  /**
   * Makes a probe.
   *
   * @param random where identifiers of DNS queries come from: unpredictable, safe for many threads
   */
  public Probe(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public Health probe(Check check, Target target, Duration timeout) {
    Deadline deadline = Deadline.after(timeout);
    try {
      InetAddress address = InetAddress.getByName(target.host());
      Optional<String> refusal = refusal(address);
      if (refusal.isPresent()) {
        return new Health(State.UNKNOWN, Message.of("not-checked", refusal.get()));
      }
      return look(check, target, new InetSocketAddress(address, target.port()), deadline);
    } catch (UnknownHostException e) {
      return failing(Message.of("name-does-not-resolve"));
    } catch (SocketTimeoutException e) {
      return failing(Message.of("no-answer-in", Deadline.text(timeout)));
    } catch (ConnectException e) {
      // Java has no type for a refusal.
      String why = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
      return failing(
          why.equals("connection refused")
              ? Message.of("connection-refused")
              : Message.uncoded(why));
    } catch (PortUnreachableException e) {
      return failing(Message.of("connection-refused"));
    } catch (NoRouteToHostException e) {
      return failing(Message.of("no-route-to-host"));
    } catch (EOFException e) {
      return failing(Message.of("closed-without-answer"));
    } catch (SSLException e) {
      return failing(Message.of("no-tls", e));
    } catch (IOException e) {
      return failing(Message.from(e));
    }
  }

  private Health look(Check check, Target target, InetSocketAddress address, Deadline deadline)
      throws IOException {
    if (check instanceof Check.Http http) {
      return http(http, target, address, deadline, 0);
    }
    if (check instanceof Check.Tcp) {
      connect(address, deadline).close();
      return new Health(State.OK, Message.of("connected-in", deadline.spent()));
    }
    if (check instanceof Check.Udp) {
      return udp(address, deadline);
    }
    if (check instanceof Check.Dns dns) {
      return dns(dns, address, deadline);
    }
    return new Health(State.UNKNOWN, Message.of("checked-by-owner"));
  }

  private static Health failing(Message evidence) {
    return new Health(State.FAILING, evidence);
  }

  private static Optional<String> refusal(InetAddress address) {
    String kind = null;
    if (address.isAnyLocalAddress()) {
      kind = "a wildcard";
    } else if (address.isMulticastAddress()) {
      kind = "a multicast";
    } else if (address.isLinkLocalAddress()) {
      kind = "a link-local";
    }
    return Optional.ofNullable(kind).map(k -> address.getHostAddress() + " is " + k + " address");
  }

  private static Socket connect(InetSocketAddress address, Deadline deadline) throws IOException {
    Socket socket = new DeadlineSocket(deadline);
    try {
      socket.connect(address, deadline.leftMillis());
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private static Health http(
      Check.Http check, Target target, InetSocketAddress address, Deadline deadline, int hops)
      throws IOException {
    // Of TLS only the socket below is closed: an orderly end would wait for the server's.
    try (Socket plain = connect(address, deadline)) {
      Socket socket = check.tls() ? AnyIssuer.connect(plain, target.host()) : plain;
      HttpExchange.Answer answer = new HttpExchange(socket).answer(check, target);
      Optional<Redirect.Next> next = Redirect.of(answer.location(), check, target);
      if (isRedirect(answer) && next.isPresent() && hops < MAX_HOPS) {
        Target place = new Target(target.host(), next.get().port());
        InetSocketAddress there = new InetSocketAddress(address.getAddress(), place.port());
        return http(next.get().check(), place, there, deadline, hops + 1);
      }
      int status = answer.status();
      Message time = spent(answer, deadline);
      Message evidence =
          answer.isRadio()
              ? Message.of("radio-answered", status, time)
              : check.tls()
                  ? Message.of("http-answered-unverified", status, time)
                  : Message.of("http-answered", status, time);
      boolean works = (status >= 200 && status < 400) || ASKS_FOR_LOGIN.contains(status);
      return new Health(works ? State.OK : State.FAILING, evidence);
    }
  }

  private static boolean isRedirect(HttpExchange.Answer answer) {
    return answer.status() / 100 == 3 && !answer.location().isEmpty();
  }

  /** Returns how long it took, and what the answer means if that is more than its number. */
  private static Message spent(HttpExchange.Answer answer, Deadline deadline) {
    if (ASKS_FOR_LOGIN.contains(answer.status())) {
      return Message.of("asks-for-login", deadline.spent());
    } else if (answer.isRadio()) {
      return Message.of("is-a-radio", deadline.spent());
    }
    return isRedirect(answer)
        ? Message.of("leads-elsewhere", deadline.spent())
        : Message.uncoded(deadline.spent());
  }

  private Health udp(InetSocketAddress address, Deadline deadline) throws IOException {
    Greeting greeting = Greeting.at(address.getPort(), random);
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(address);
      socket.send(new DatagramPacket(greeting.datagram(), greeting.datagram().length));
      receive(socket, deadline);
      String language = greeting.language().isEmpty() ? "" : " as " + greeting.language();
      return new Health(State.OK, Message.of("answered-in", language, deadline.spent()));
    } catch (SocketTimeoutException e) {
      return new Health(State.UNKNOWN, Message.of("no-answer-by-udp"));
    }
  }

  private Health dns(Check.Dns check, InetSocketAddress address, Deadline deadline)
      throws IOException {
    int id = random.nextInt(1 << 16);
    byte[] query = DnsMessage.query(id, check.name());
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(address);
      socket.send(new DatagramPacket(query, query.length));
      for (; ; ) {
        Optional<Integer> code = DnsMessage.responseCode(id, receive(socket, deadline));
        if (code.isPresent()) {
          return code.get() == 0
              ? new Health(State.OK, Message.of("dns-answered-in", deadline.spent()))
              : failing(Message.of("dns-answered-code", DnsMessage.codeName(code.get())));
        }
      }
    }
  }

  private static byte[] receive(DatagramSocket socket, Deadline deadline) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
    socket.setSoTimeout(deadline.leftMillis());
    socket.receive(packet);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }
}
