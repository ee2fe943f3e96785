package community.cloudy.containers.apps;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Catalogues that nobody signed: an admin took them over as they are. */
public interface OtherApps {
  /** None. */
  OtherApps NONE =
      new OtherApps() {
        @Override
        public List<AppCard> cards() {
          return List.of();
        }

        @Override
        public Optional<AppShelf.Offer> find(String catalogue, AppId id) {
          return Optional.empty();
        }
      };

  /** Returns these, and after them those of {@code more}. */
  default OtherApps and(OtherApps more) {
    OtherApps first = this;
    return new OtherApps() {
      @Override
      public List<AppCard> cards() {
        return Stream.concat(first.cards().stream(), more.cards().stream()).toList();
      }

      @Override
      public Optional<AppShelf.Offer> find(String catalogue, AppId id) {
        return first.find(catalogue, id).or(() -> more.find(catalogue, id));
      }
    };
  }

  /** Returns what lists tell of all their apps. */
  List<AppCard> cards();

  /** Returns one app. */
  Optional<AppShelf.Offer> find(String catalogue, AppId id);
}
