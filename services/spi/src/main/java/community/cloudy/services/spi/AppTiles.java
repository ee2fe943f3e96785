package community.cloudy.services.spi;

import java.util.Optional;

/** What the tile of an installed app shows; see {@link ModuleContext#find}. */
@FunctionalInterface
public interface AppTiles {
  /**
   * An app's tile.
   *
   * @param icon a {@code data:} URL
   * @param hasAccounts whether people sign in to the app itself
   * @param singleSignOn whether it takes the node's accounts, which it does only at its HTTPS name
   */
  record Tile(Optional<String> icon, boolean hasAccounts, boolean singleSignOn) {
    /** That of a site of which nothing is known. */
    public static final Tile PLAIN = new Tile(Optional.empty(), false, false);

    /** Tells whether people need a separate account, by name or at an address. */
    public boolean needsOwnAccount(boolean byName) {
      return singleSignOn ? !byName : hasAccounts;
    }
  }

  /** Returns that of a site, by its id; reads the disk. */
  Tile of(String site);
}
