package community.cloudy.services.copies.http;

/** The words that an owner's node and a neighbour's store say to each other. */
public final class Wire {
  /** The default of a store's own port. */
  public static final int PORT = 7047;

  /** The field with the public half of the owner's access key, in hexadecimal. */
  public static final String ACCESS = "cloudy-access";

  /** The field with its signature of {@link #signed}. */
  public static final String SIGNATURE = "cloudy-signature";

  /** Where a store tells the word that must be in all that is signed for it. */
  public static final String NONCE = "/nonce";

  /** Where an owner learns how much room there is. */
  public static final String STATE = "/state";

  /** Below this the store speaks restic's REST protocol. */
  public static final String COPIES = "/copies";

  /** How restic wants lists of files. */
  public static final String LIST = "application/vnd.x.restic.rest.v2";

  /** How many requests a store answers at once: more than one address may make. */
  public static final int AT_ONCE = 48;

  private Wire() {}

  /**
   * Returns what an owner signs to do something: it is good for one store as long as that runs.
   * Files are named by their hash, so a name stands for the content, too.
   */
  public static String signed(String store, String nonce, String method, String target) {
    return "cloudy copies\n" + store + "\n" + nonce + "\n" + method + " " + target;
  }

  /** Tells whether it is a file with contents of copies: both sides count these as served. */
  public static boolean isContent(String target) {
    return target.startsWith(COPIES + "/data/") && !target.endsWith("/");
  }

  /** Returns the subject of the agreement for an access key, which also names its folder. */
  public static String subject(String access) {
    return access.substring(0, 8);
  }
}
