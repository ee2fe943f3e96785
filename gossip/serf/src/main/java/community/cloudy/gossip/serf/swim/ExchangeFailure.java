package community.cloudy.gossip.serf.swim;

/**
 * Why a state exchange with a peer failed.
 *
 * @param reason for people, without the peer's address
 * @param isKeyWrong whether the peer answered with another gossip key, or only one side has a key
 */
public record ExchangeFailure(String reason, boolean isKeyWrong) {
  static ExchangeFailure of(String reason) {
    return new ExchangeFailure(reason, false);
  }
}
