package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * Tells the community the state of this node's announcements. The tag rides in membership's own
 * messages, so several changes make one.
 */
final class OwnTag {
  private static final long DELAY = MILLISECONDS.toNanos(500);

  private final Dads.Parts parts;
  private final OwnServices own;
  private String last = "";
  private boolean isDue;
  private boolean isWitness;
  private boolean started;
  private boolean stopped;

  OwnTag(Dads.Parts parts, OwnServices own) {
    this.parts = parts;
    this.own = own;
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
    if (!stopped && parts.config().tag() && !tag.equals(last)) {
      last = tag;
      parts.setTag().accept(tag);
    }
  }

  void stop() {
    stopped = true;
  }
}
