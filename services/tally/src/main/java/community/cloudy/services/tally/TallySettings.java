package community.cloudy.services.tally;

/** The module has no settings of its own. */
public record TallySettings() {}
