package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.bind.named.ConfigFiles.Numbered;
import community.cloudy.services.bind.named.Dns;
import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Sees whether named works, by asking it.
 *
 * @param isForeign whether somebody else started it, who need not have given it our key
 */
record Named(boolean isForeign, int port, Dns dns) {
  private static final Pattern IGNORED =
      Pattern.compile("creating IPv4 interface .* failed; interface ignored");
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Returns how it answers.
   *
   * @param log its last lines, which may say why it does not
   */
  Health look(Supplier<List<String>> log) {
    try {
      if (dns.isOurs() || isForeign) {
        return new Health(Health.State.OK, Message.of("answers-on-port", port));
      }
      return failing(Message.of("dns-port-taken", port));
    } catch (IOException e) {
      boolean isTaken =
          log.get().stream()
              .anyMatch(l -> l.contains("could not listen") || IGNORED.matcher(l).find());
      Message reason = isTaken ? Message.of("dns-port-in-use") : Message.from(e);
      return failing(Message.of("dns-port-silent", port, reason));
    }
  }

  /** What answers on loopback need not be what others reach, nor need anything answer there. */
  Health lookFromOutside(InetAddress address) {
    Message where = Message.of("part-announced-port", address.getHostAddress(), port);
    try {
      return dns.isOursAt(address) || isForeign
          ? new Health(Health.State.OK, Message.of("answers-at", where))
          : failing(Message.of("dns-address-taken", where));
    } catch (IOException e) {
      return failing(Message.of("dns-only-on-loopback", where, e));
    }
  }

  private static Health failing(Message evidence) {
    return new Health(Health.State.FAILING, evidence);
  }

  /**
   * Waits until it answers for all zones of the community as they now are.
   *
   * @throws ServiceException if it does not in time
   */
  void await(List<Numbered> zones, InstantSource clock) {
    Instant end = clock.instant().plus(PATIENCE);
    List<Numbered> behind = behind(zones);
    while (!behind.isEmpty()) {
      if (clock.instant().isAfter(end)) {
        throw new ServiceException(
            Code.FAILED,
            Message.of("bind-serves-old-zone", behind.get(0).zone().name().toString(true)));
      }
      pause();
      behind = behind(behind);
    }
  }

  private List<Numbered> behind(List<Numbered> zones) {
    return zones.stream()
        .filter(numbered -> numbered.zone().view().includes(View.INTERNAL))
        .filter(it -> !serial(it.zone()).equals(Optional.of(it.serial().number())))
        .toList();
  }

  private Optional<Long> serial(Zone.Primary zone) {
    try {
      return dns.serial(zone.name());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(50);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServiceException(Code.FAILED, Message.of("interrupted"), e);
    }
  }
}
