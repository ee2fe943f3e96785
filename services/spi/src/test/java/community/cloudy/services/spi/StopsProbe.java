package community.cloudy.services.spi;

/** Marks a test that stops the probe of each kind, and sees that its subject does not stay ok. */
public @interface StopsProbe {
  Subject.Kind[] value();
}
