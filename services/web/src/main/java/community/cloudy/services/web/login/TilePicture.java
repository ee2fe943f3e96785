package community.cloudy.services.web.login;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the tile of a site without an icon, as the dashboard's {@code tile.tsx} does. */
final class TilePicture {
  /** The background and two colours; those from {@link #LIGHT} on have a light background. */
  private static final List<String> COLOURS =
      List.of(
          "#2346a5 #f0b43c #8fb4ea",
          "#cd5b3a #f0b43c #2346a5",
          "#2b7f61 #f0b43c #cd5b3a",
          "#6b3a66 #f3d3b4 #cd5b3a",
          "#17697a #8fb4ea #cd5b3a",
          "#1c2b63 #8fb4ea #f0b43c",
          "#cdb8dc #2346a5 #6b3a66",
          "#f0b43c #2346a5 #cd5b3a",
          "#8fb4ea #2346a5 #f0b43c",
          "#f3d3b4 #cd5b3a #17697a",
          "#b9d3b0 #2b7f61 #f0b43c");

  /** A corner's shapes in the two colours. */
  private static final List<List<String>> CORNERS =
      List.of(
          List.of("M0 0h24A24 24 0 0 1 0 24z", "M0 0h12A12 12 0 0 1 0 12z"),
          List.of("M0 0h26L0 26z", "M0 0h13L0 13z"),
          List.of("M0 0C14 0 24 8 25 25 8 24 0 14 0 0z", "M12 16a4 4 0 1 0 0-.1z"),
          List.of("M23 0A23 23 0 0 1 0 23v-5A18 18 0 0 0 18 0z", "M0 0h11A11 11 0 0 1 0 11z"),
          List.of("M0 0h22v11H11v11H0z", "M0 0h11v11H0z"),
          List.of("M0 0l29 7-15 7-7 15z", "M0 0h8L0 8z"),
          List.of("M0 0h17a8 8 0 0 1-1 16A8 8 0 0 1 0 17z", "M4 8a4 4 0 1 0 0-.1z"));

  private static final List<String> EDGES =
      List.of("", "M32-7l7 7-7 7-7-7z", "M26 0a6 6 0 0 0 12 0z", "M32-1l4 10a4 4 0 0 1-8 0z");
  private static final int LIGHT = 6;
  private static final String QUARTER =
      "<g transform='rotate(%d 32 32)'><path fill='%s' d='%s'/><path fill='%s' d='%s'/></g>";
  private static final String TILE =
      """
      <svg class='pic' viewBox='0 0 64 64' aria-hidden='true'><path fill='%s' d='M0 0h64v64H0z'/>%s
      <circle fill='%s' cx='32' cy='32' r='17'/>
      <text x='32' y='39.5' text-anchor='middle' font-size='21' font-weight='700' fill='%s'>%s</text></svg>
      """;

  private TilePicture() {}

  static String svg(String name, String title) {
    int hash = hash(name);
    int choice = Integer.remainderUnsigned(hash, COLOURS.size());
    String[] colours = COLOURS.get(choice).split(" ", 3);
    List<String> corner = CORNERS.get((hash >>> 8) % CORNERS.size());
    String inner = corner.get(1) + EDGES.get((hash >>> 16) % EDGES.size());
    String quarters =
        Stream.of(0, 90, 180, 270)
            .map(turn -> QUARTER.formatted(turn, colours[1], corner.get(0), colours[2], inner))
            .collect(Collectors.joining());
    String letter =
        title
            .toUpperCase(Locale.ROOT)
            .codePoints()
            .filter(Character::isLetterOrDigit)
            .mapToObj(Character::toString)
            .findFirst()
            .orElse("");
    return choice >= LIGHT
        ? TILE.formatted(colours[0], quarters, "#2346a5", "#fdfbf5", letter)
        : TILE.formatted(colours[0], quarters, "#fdfbf5", colours[0], letter);
  }

  /** FNV-1a with a final mix. */
  private static int hash(String name) {
    int hash = 57258;
    for (byte one : name.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (one & 0xff)) * 16777619;
    }
    hash = (hash ^ (hash >>> 15)) * 0x85ebca6b;
    return hash ^ (hash >>> 13);
  }
}
