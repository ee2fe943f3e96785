package community.cloudy.containers.apps;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An image whose tag has three numbers or more, such as {@code mariadb:11.4.12-noble}. The last
 * counts patch releases. Of two numbers, the second often counts releases with new features.
 *
 * @param series the image with {@code %d} for that number
 */
record PatchTag(String series, int number) {
  private static final Pattern FORM =
      Pattern.compile("([\\w./:-]+:v?(?:[0-9]+\\.){2,})(0|[1-9][0-9]{0,5})(-[\\w.-]+)?");

  /** Returns none for other tags, and for an image that is pinned by its digest. */
  static Optional<PatchTag> of(String image) {
    Matcher parts = FORM.matcher(image);
    return parts.matches()
        ? Optional.of(
            new PatchTag(
                parts.group(1) + "%d" + Optional.ofNullable(parts.group(3)).orElse(""),
                Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** Returns the image of another patch release. */
  String at(int other) {
    return series.replace("%d", Integer.toString(other));
  }
}
