package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.function.BooleanSupplier;

/**
 * Tells the community the state of this node's announcements. The tag rides in membership's own
 * messages, so several changes make one.
 */
final class OwnTag {
  private static final long DELAY = MILLISECONDS.toNanos(500);

  private final Dads.Parts parts;
  private final OwnServices own;
  private final BooleanSupplier stopped;
  private String last = "";
  private boolean isDue;
  private boolean isWitness;
  private boolean started;

  OwnTag(Dads.Parts parts, OwnServices own, BooleanSupplier stopped) {
    this.parts = parts;
    this.own = own;
    this.stopped = stopped;
  }

  void setWitness(boolean looks) {
    isWitness = looks;
  }

  void start() {
    started = true;
    tell();
  }

  void changed() {
    if (started && !isDue) {
      isDue = true;
      parts.scheduler().schedule(DELAY, this::tell);
    }
  }

  private void tell() {
    isDue = false;
    String tag = own.tag().text(isWitness);
    if (!stopped.getAsBoolean() && parts.config().tag() && !tag.equals(last)) {
      last = tag;
      parts.setTag().accept(tag);
    }
  }
}
