package community.cloudy.services.graphs.watch;

/**
 * An interface that was found on a device.
 *
 * @param index its ifIndex at that moment
 * @param name its name, which no other interface of the device has
 * @param title its ifAlias; may be empty
 * @param said its name as the device says it, which others may have too
 * @param mark what stays if it is renamed: its hardware address, or the name itself for what is
 *     made anew under another, such as a tunnel; empty if the device does not say
 * @param up whether it is in use
 */
public record Found(int index, String name, String title, String said, String mark, boolean up) {
  /** Makes one that is in use. */
  public Found(int index, String name, String title, String said, String mark) {
    this(index, name, title, said, mark, true);
  }

  /** Makes one of a name that no other has. */
  public Found(int index, String name, String title) {
    this(index, name, title, name, "");
  }
}
