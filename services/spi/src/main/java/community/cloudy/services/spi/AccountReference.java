package community.cloudy.services.spi;

import community.cloudy.base.Printable;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names an account by id in a list of logins: {@code maria+id.} and 24 hexadecimal digits. Earlier
 * releases read it as a login that nobody has.
 *
 * @param label the login, only for people to read; cut and cleaned to fit a {@link
 *     community.cloudy.services.spi.settings.PersonName}
 * @param id what is compared
 */
public record AccountReference(String label, String id) {
  /** The id of no account. */
  public static final String NOBODY = "0".repeat(24);

  private static final Pattern FORM = Pattern.compile("(.*)\\+id\\.([0-9a-f]{24})");
  private static final int MAX_LABEL = 36;

  /** Makes the label fit. */
  public AccountReference {
    label = Printable.cut(label, MAX_LABEL).replaceAll("[^\\p{L}\\p{M}\\p{N}._@+-]", "_");
  }

  /** Reads what {@link #text} wrote; empty for a bare login. */
  public static Optional<AccountReference> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(new AccountReference(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /** Returns the string to store. */
  public String text() {
    return label + "+id." + id;
  }
}
