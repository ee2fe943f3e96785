package community.cloudy.containers.data;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Exchanges what is in a place for what a tar holds, so that it can be taken back until it is
 * confirmed. Both lie side by side in the place meanwhile, and are moved, never copied. Each step
 * leaves a trace there, so that whoever comes after a crash knows how far it was.
 */
final class Exchange {
  /** Where both lie meanwhile. */
  static final String FOLDER = ".cloudy-restore";

  /**
   * What the steps have in common: {@code $1} is the place. Steps are scripts, since the engine
   * takes longer to start a program than any of them to end; what differs comes as arguments.
   */
  private static final String COMMON =
      """
      place=$1 folder=$1/%1$s
      before=$folder/before after=$folder/after switched=$folder/switched
      likeness() {
        chown --reference="$1" "$2"
        chmod --reference="$1" "$2"
        tar --create --no-recursion --format=posix --xattrs --acls --directory="$1" . |
          tar --extract --numeric-owner --xattrs --xattrs-include='*' --acls --directory="$2"
      }
      move() {
        find "$1" -mindepth 1 -maxdepth 1 ! -name %1$s -exec mv --target-directory="$2" -- {} +
      }
      """
          .formatted(FOLDER);

  private static final String PREPARE =
      """
      rm --recursive --force --one-file-system "$folder"
      mkdir --parents "$after"
      """;

  /**
   * Here {@code $2} is the folder of what was prepared that is to be the place's. The disk has all
   * of it before anybody is told so, and before the old data go.
   */
  private static final String CHANGE =
      """
      mkdir "$before"
      likeness "$place" "$before"
      move "$place" "$before"
      mkdir "$switched"
      move "$after/$2" "$place"
      likeness "$after/$2" "$place"
      sync --file-system "$place"
      """;

  private static final String UNDO =
      """
      if [ -e "$switched" ]; then
        mkdir --parents "$after/undone"
        move "$place" "$after/undone"
        rmdir "$switched"
      fi
      if [ -e "$before" ]; then
        move "$before" "$place"
        likeness "$before" "$place"
        sync --file-system "$place"
      fi
      """;

  private final Carrier carrier;
  private final int place;

  Exchange(Carrier carrier, int place) {
    this.carrier = carrier;
    this.place = place;
  }

  /** Lays data beside what is there, which stays as it is. */
  void prepare(Filling filling) throws IOException {
    run(PREPARE);
    filling.into(carrier, carrier.within(place, FOLDER + "/after"));
  }

  /**
   * Puts the new in the place of the old.
   *
   * @param root the folder among what was laid there that is to be the place's
   */
  void change(String root) throws IOException {
    run(CHANGE, root);
  }

  /** Puts back what was there before, however far the change was. */
  void undo() throws IOException {
    run(UNDO);
  }

  private void run(String step, String... arguments) throws IOException {
    List<String> given = new ArrayList<>(List.of(carrier.within(place, "")));
    given.addAll(List.of(arguments));
    carrier.runOn(given, "sh", "-euc", COMMON + step, "sh");
  }

  /**
   * Deletes what was there before, and all that was prepared, in the places of a carrier: there is
   * no way back after that.
   */
  static void confirm(Carrier carrier) throws IOException {
    List<String> folders = new ArrayList<>();
    for (int i = 0; i < carrier.places().size(); i++) {
      folders.add(carrier.within(i, FOLDER));
    }
    carrier.runOn(folders, "rm", "--recursive", "--force", "--one-file-system");
  }
}
