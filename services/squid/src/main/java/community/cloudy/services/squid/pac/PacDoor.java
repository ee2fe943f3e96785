package community.cloudy.services.squid.pac;

import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives browsers the script, where they look for it by themselves, too. Thread-safe.
 *
 * <p>It is the agent that answers, not Squid, which takes such requests for broken ones.
 */
public final class PacDoor implements AutoCloseable {
  private static final Set<String> PATHS = Set.of("/proxy.pac", "/wpad.dat");

  private final Function<InetAddress, String> script;
  private final Listener door = new Listener(this::answer);

  /**
   * Makes one that answers nowhere yet.
   *
   * @param script makes the script for who has come to that address of this node
   */
  public PacDoor(Function<InetAddress, String> script) {
    this.script = script;
  }

  /** Answers at these places and no others, as far as it can: see {@link #problem}. */
  public void open(List<InetSocketAddress> wanted) {
    door.open(wanted);
  }

  /** Returns why it does not answer everywhere; empty if it does. */
  public String problem() {
    return door.problem();
  }

  private void answer(Exchange exchange) throws IOException {
    if (!PATHS.contains(exchange.path())) {
      exchange.answer(404);
      return;
    }
    byte[] text = script.apply(exchange.at()).getBytes(StandardCharsets.UTF_8);
    exchange
        .with("Cache-Control", "max-age=300")
        .answer(200, "application/x-ns-proxy-autoconfig", text);
  }

  @Override
  public void close() {
    door.close();
  }
}
