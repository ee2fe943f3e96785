package community.cloudy.containers.tenants;

/**
 * A part of the box.
 *
 * @param memory bytes
 * @param millicpus thousandths of a processor
 * @param disk bytes
 */
public record Quota(long memory, long millicpus, long disk) {
  /** Nothing. */
  public static final Quota NONE = new Quota(0, 0, 0);

  /** Returns what is left after {@code other}, which may be less than nothing. */
  public Quota minus(Quota other) {
    return new Quota(memory - other.memory, millicpus - other.millicpus, disk - other.disk);
  }

  /** Returns how many times {@code share}, which has some of each, fits into it. */
  public long places(Quota share) {
    return Math.max(
        0,
        Math.min(memory / share.memory, Math.min(millicpus / share.millicpus, disk / share.disk)));
  }

  /** Returns the bytes that a tenant's backups may take on the owner's disk. */
  public long backupLimit() {
    return 3 * disk;
  }

  /** Returns the same for images: an update needs the last, the present and the next version. */
  public long imageLimit() {
    return Math.max(2L << 30, 3 * disk);
  }
}
