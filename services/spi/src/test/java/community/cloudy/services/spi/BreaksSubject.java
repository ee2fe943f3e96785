package community.cloudy.services.spi;

/** Marks a test that breaks a real subject of each kind, and sees that it does not stay ok. */
public @interface BreaksSubject {
  Subject.Kind[] value();
}
